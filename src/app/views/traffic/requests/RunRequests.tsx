import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { PickRows } from './PickRows.tsx';
import { RequestRows } from './RequestRows.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import type { RequestsFields } from './traits.ts';

/** The views `requests` and `picks`. */
export function RunRequests({
  facts,
  picture,
  remarks,
  isBefore,
  place,
}: DrawingProps<readonly RequestPath[], RequestsFields>) {
  const Rows = picture.view === 'picks' ? PickRows : RequestRows;
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place)}>
      <div className="run-rows">
        <Rows requests={facts} {...{ remarks, isBefore }} />
      </div>
    </PictureFrame>
  );
}
