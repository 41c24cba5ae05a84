import { use, useLayoutEffect } from 'react';
import { Card } from '../../../base/kit/Card.tsx';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { Race } from './Race.tsx';
import { setServices, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { IsCopied } from '../../../base/stores/motion.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';

/** The race adapts to any box by itself. */
const LAYOUTS = [
  { width: 0, height: 0, smallestText: 20, scaleMax: 1, labelsGrow: true, fills: 'list' },
] as const;

/** During a lecture, the slider can be moved. */
const UNPINNED = [[useTrafficTab.getState, useTrafficTab] as const];

/** The race of the modes with a number of Services. The visitor's own number returns afterwards. */
export function RaceCard({ picture: { services }, box }: DrawingProps<unknown>) {
  const isCopied = use(IsCopied);
  useLayoutEffect(() => {
    if (isCopied) return undefined;
    const own = useTrafficTab.getState().services;
    setServices(services);
    return () => setServices(own);
  }, [services, isCopied]);
  return (
    <PictureFrame box={box} layouts={LAYOUTS}>
      <Card className="slide-card grow slide-race">
        <Pinned pins={isCopied ? [] : UNPINNED}>
          <Race key={services} />
        </Pinned>
      </Card>
    </PictureFrame>
  );
}
