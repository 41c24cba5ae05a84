import { use, useLayoutEffect } from 'react';
import { byMode } from '../../../../engine/api/ProxyMode.ts';
import { type FramedLayout, PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';
import { IsCopied } from '../../../base/draw/IsCopied.ts';
import { setServices, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import type { SettingFacts } from '../readSetting.ts';
import type { Faults } from './faults.ts';
import { Race } from './Race.tsx';
import type { RaceFields } from './traits.ts';
import '../runTraffic.css';

/** The whole race adapts to any box by itself. */
const WHOLE: readonly FramedLayout[] = [
  { width: 0, height: 0, smallestText: 20, scaleMax: 1, labelsGrow: true, fills: 'list' },
];

/** The sizes of the rows alone. In a narrow box, each takes several lines. */
const ROWS: readonly FramedLayout[] = [
  { width: 840, height: 143, smallestText: 14, scaleMax: 20 / 14, fills: 'room' },
  { width: 336, height: 280, smallestText: 14, scaleMax: 1, fills: 'room' },
];

/** During a lecture, the slider can be moved. */
const UNPINNED = [[useTrafficTab.getState, useTrafficTab] as const];

/** A question withholds the times until its answer. */
const UNTRIED: Faults = { service: '', policy: '', byMode: byMode(() => 'untried' as const) };

/** The race with a number of Services. A run has only the rows, and its action starts them. */
export function RunRace(props: DrawingProps<SettingFacts, RaceFields>) {
  const { picture, facts, isAlone, isBefore, place, plays = 0, onPlayEnd } = props;
  const { services } = picture;
  const hasSlider = !use(IsCopied) && isAlone;
  useLayoutEffect(() => {
    if (!hasSlider) return undefined;
    const own = useTrafficTab.getState().services;
    setServices(services);
    return () => setServices(own);
  }, [services, hasSlider]);
  return (
    <PictureFrame box={place.box} layouts={isAlone ? WHOLE : ROWS}>
      {isAlone ? (
        <Card className="slide-card grow slide-race">
          <Pinned pins={hasSlider ? UNPINNED : []}>
            <Race key={`${services} ${isBefore}`} faults={isBefore ? UNTRIED : undefined} />
          </Pinned>
        </Card>
      ) : (
        <IsCopied value={plays === 0}>
          <Race
            key={plays}
            run={{ mode: facts.setting?.mode, onEnd: plays > 0 ? onPlayEnd : undefined }}
          />
        </IsCopied>
      )}
    </PictureFrame>
  );
}
