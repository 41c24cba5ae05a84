import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { PickRows } from './PickRows.tsx';
import { RequestRows } from './RequestRows.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { remarksOf } from '../../../base/picture/remarksOf.ts';
import { SceneFrame } from '../../../base/picture/SceneFrame.tsx';

/** The views `requests` and `picks`. */
export function RunRequests({ facts, picture, size }: DrawingProps<readonly RequestPath[]>) {
  const Rows = picture.view === 'picks' ? PickRows : RequestRows;
  return (
    <SceneFrame size={size}>
      <div className="run-rows">
        <Rows requests={facts} remarks={remarksOf(picture)} isBefore={false} />
      </div>
    </SceneFrame>
  );
}
