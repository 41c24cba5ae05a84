import { useMemo } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import { pin, pinFields } from '../../../base/kit/pinnable.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { fluidLayouts, panelLayouts } from '../../../base/picture/panelLayouts.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { mediumFor } from './mediumFor.ts';
import { OverTime } from './OverTime.tsx';
import { KeptTimeView } from './useTimeView.ts';
import type { TimeFields } from './traits.ts';

/** A workload or a node, with its recording unless the page replays that. */
export interface TimeFacts {
  readonly application: Application;
  readonly key: string;
  readonly view?: TimeView;
}

function pinsOf(picture: TimeFields, facts: TimeFacts) {
  const { row = '', lane = '', closeup = '', since = 0, table = false } = picture;
  return [
    pinFields(useApplication, { facts: facts.application }),
    pin(useTimeSettings, { row, lane, closeup, since, table }),
  ];
}

/** Over time as a picture. It has a layout for slides, so it is scaled only if it does not fit. */
export function StillTime({ picture, facts, place }: DrawingProps<TimeFacts, TimeFields>) {
  const { box } = place;
  const pins = useMemo(() => pinsOf(picture, facts), [picture, facts]);
  const isLow = place.dropsUnlit && mediumFor(box.width, true) === 'phone';
  // A phone's type is already the smallest, so in a low place the picture scrolls instead of shrinking.
  const layouts = isLow
    ? fluidLayouts({ ...place, box: { ...box, height: Infinity } }, 'list')
    : panelLayouts(box.width, picture.table ? 'list' : 'content');
  // Its buttons are turned off, because they would change the cluster. One that scrolls does that itself.
  return (
    <div
      key={box.width}
      className="slide-lab flex-column"
      data-low={isLow || undefined}
      inert={!isLow}
    >
      <PictureFrame box={box} layouts={layouts}>
        <Pinned pins={pins}>
          <KeptTimeView value={facts.view}>
            <OverTime subject={facts.key} />
          </KeptTimeView>
        </Pinned>
      </PictureFrame>
    </div>
  );
}
