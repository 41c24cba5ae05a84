import { useLayoutEffect } from 'react';
import { Race } from '../../../../views/traffic/race/Race.tsx';
import { useRace } from '../../../../views/traffic/race/raceStore.ts';

/** The race of the modes with a number of Services. The visitor's own number returns afterwards. */
export function RaceCard({ services }: { services: number | undefined }) {
  useLayoutEffect(() => {
    const own = useRace.getState().services;
    useRace.setState({ services });
    return () => useRace.setState({ services: own });
  }, [services]);
  return (
    <div className="slide-card slide-race">
      <Race key={services} />
    </div>
  );
}
