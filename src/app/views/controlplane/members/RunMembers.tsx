import type { LossRun } from '../../../../protocol/failover.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { MemberRows } from './MemberRows.tsx';

/** The view `members`. */
export function RunMembers({ facts, isBefore, box, size }: DrawingProps<readonly LossRun[]>) {
  return (
    <PictureFrame box={box} layouts={fluidLayouts(size)}>
      <div className="run-rows">
        <MemberRows runs={facts} isBefore={isBefore} />
      </div>
    </PictureFrame>
  );
}
