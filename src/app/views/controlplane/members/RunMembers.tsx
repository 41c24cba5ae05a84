import type { LossRun } from '../../../../protocol/failover.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { SceneFrame } from '../../../base/picture/SceneFrame.tsx';
import { MemberRows } from './MemberRows.tsx';

/** The view `members`. */
export function RunMembers({ facts, size }: DrawingProps<readonly LossRun[]>) {
  return (
    <SceneFrame size={size}>
      <div className="run-rows">
        <MemberRows runs={facts} isBefore={false} />
      </div>
    </SceneFrame>
  );
}
