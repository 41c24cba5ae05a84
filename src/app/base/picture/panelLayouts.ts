import type { FramedLayout } from '../draw/PictureFrame.tsx';
import { NARROW_BELOW } from '../graph/grid.ts';
import type { Size } from '../kit/geometry.ts';
import { isUnbounded, type Place } from '../draw/Place.ts';

/** A panel of the page has room for labels of this size. */
const PANEL = { height: 0, smallestText: 15, labelsGrow: true, fills: 'content' } as const;
const UPRIGHT_WIDTH = 366;
const SCALES = { unbounded: 1, usual: 14 / 12, large: 20 / 13 };

/** Returns the layouts of a panel of the page that is enlarged until it is `width` px wide. */
export function panelLayouts(width: number, fills: FramedLayout['fills'] = PANEL.fills) {
  return (box: Size): readonly FramedLayout[] => [
    { ...PANEL, fills, width: box.width < Math.min(width, NARROW_BELOW) ? UPRIGHT_WIDTH : width },
  ];
}

/** Returns the layouts of a panel that adapts to any width, and is enlarged only to make it legible. */
export function fluidLayouts(
  place: Place,
  fills: FramedLayout['fills'] = PANEL.fills,
): readonly FramedLayout[] {
  const scaleMax =
    SCALES[isUnbounded(place) ? 'unbounded' : place.hasLargeText ? 'large' : 'usual'];
  return [{ ...PANEL, fills, width: 0, scaleMax }];
}
