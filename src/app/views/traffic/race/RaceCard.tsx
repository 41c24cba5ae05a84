import { use, useLayoutEffect } from 'react';
import { Card } from '../../../base/kit/Card.tsx';
import { Race } from './Race.tsx';
import { setServices, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { IsCopied } from '../../../base/stores/motion.ts';

/** The race of the modes with a number of Services. The visitor's own number returns afterwards. */
export function RaceCard({ services }: { services: number | undefined }) {
  const isCopied = use(IsCopied);
  useLayoutEffect(() => {
    if (isCopied) return undefined;
    const own = useTrafficTab.getState().services;
    setServices(services);
    return () => setServices(own);
  }, [services, isCopied]);
  return (
    <Card className="slide-card grow slide-race">
      <Race key={services} />
    </Card>
  );
}
