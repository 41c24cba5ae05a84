import type { Application } from '../../../../protocol/application.ts';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import { pin, pinFields } from '../../../base/kit/pinnable.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../../base/picture/WholePanel.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { OverTime } from './OverTime.tsx';
import { KeptTimeView } from './useTimeView.ts';

/** A workload or a node, with its recording unless the page replays that. */
export interface TimeFacts {
  readonly application: Application;
  readonly key: string;
  readonly view?: TimeView;
}

/** Over time as a picture. It has a layout for slides, so it is scaled only if it does not fit. */
export function StillTime({ picture, facts, box }: DrawingProps<TimeFacts>) {
  const { row = '', lane = '', closeup = '', since = 0, table = false } = picture;
  const pins = [
    pinFields(useApplication, { facts: facts.application }),
    pin(useTimeSettings, { row, lane, closeup, since, table }),
  ];
  return (
    <WholePanel {...{ box, pins }} wideFrom={box.width} isList={table}>
      <KeptTimeView value={facts.view}>
        <OverTime subject={facts.key} />
      </KeptTimeView>
    </WholePanel>
  );
}
