import { useTraffic } from '../view/trafficStore.ts';
import { Race } from './Race.tsx';

/** The tab Race. It fills its box. */
export function RaceTab() {
  const failing = useTraffic(({ parties }) =>
    parties?.target?.ready === 0 ? parties.target.name : undefined,
  );
  return <Race inView failing={failing} />;
}
