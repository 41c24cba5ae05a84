import { use, useLayoutEffect } from 'react';
import { Card } from '../../../base/kit/Card.tsx';
import { Race } from './Race.tsx';
import { setServices, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { IsCopied } from '../../../base/stores/motion.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';

/** During a lecture, the slider can be moved. */
const UNPINNED = [[useTrafficTab.getState, useTrafficTab] as const];

/** The race of the modes with a number of Services. The visitor's own number returns afterwards. */
export function RaceCard({ picture: { services } }: DrawingProps<unknown>) {
  const isCopied = use(IsCopied);
  useLayoutEffect(() => {
    if (isCopied) return undefined;
    const own = useTrafficTab.getState().services;
    setServices(services);
    return () => setServices(own);
  }, [services, isCopied]);
  return (
    <Card className="slide-card grow slide-race">
      <Pinned pins={isCopied ? [] : UNPINNED}>
        <Race key={services} />
      </Pinned>
    </Card>
  );
}
