import { boundsOf, type Rect, rectAt, type Size } from '../../../../base/kit/geometry.ts';
import type { Placed } from './places.ts';
import type { Scaled } from './scales.ts';

/** The room around the things for sockets, fences and the marks of a request. */
export const MARGIN = { x: 24, y: 14 };

/** The rooms that are tried, px. A low one makes a drawing run sideways, and a high one downward. */
const WIDTHS = [340, 480, 560, 640, 720, 820, 940, 1080];
const HEIGHTS = [260, 340, 440, 900];
/** Larger applications have small cards in every room, and take long to lay out. */
const WORKLOADS_MAX = 20;
/** How much of its scale a form is worth, given that it says less. */
const WORTH = { flat: 0.85, small: 0.5, illegible: 0.55 };
const LEGIBLE_FROM = 0.65;
/** At this scale the names have 24 px. */
const LARGE_ENOUGH = 1.7;
/** The usual layout stays unless another is this much larger, so that it rarely changes between slides. */
const GAIN_MIN = 1.1;

/** Returns the boxes of the things and wires of a frame. Each thing has `above` px of room above it. */
export function contentOf({ sheet, top }: Placed, hasName: boolean, above: number): Rect[] {
  return [
    ...sheet.things
      .filter(({ shape }) => hasName || shape !== 'namespace')
      .map(({ box }) => ({ ...box, y: top + box.y - above, h: box.h + above })),
    ...sheet.wires.flatMap(({ points }) => points.map(([x, y]) => rectAt(x, top + y, 0, 0))),
  ];
}

const isSmall = ({ frames }: Scaled): boolean => frames.some(({ sheet }) => sheet.form === 'small');

function countTiles({ frames }: Scaled): number {
  return frames.flatMap(({ sheet }) => sheet.things).filter(({ shape }) => shape === 'tile').length;
}

/** Returns the layout that is largest when it is scaled to a slide's panel. */
export function fillingLayout(
  usual: Scaled,
  { panel, hasCallouts }: { readonly panel: Size; readonly hasCallouts: boolean },
  draw: (room: Size) => readonly Placed[],
): Scaled {
  const count = usual.frames.flatMap(({ sheet }) => sheet.ns.workloads).length;
  if (count === 0 || count > WORKLOADS_MAX) return usual;
  const worthOf = (layout: Scaled): number => {
    const { frames } = layout;
    const { w, h } = boundsOf(frames.flatMap((frame) => contentOf(frame, frames.length > 1, 0)));
    const scale = Math.min(
      LARGE_ENOUGH,
      panel.width / (w + 2 * MARGIN.x),
      panel.height / (h + 2 * MARGIN.y),
    );
    if (isSmall(layout)) return scale * WORTH.small;
    if (scale < LEGIBLE_FROM) return scale * WORTH.illegible;
    return frames.some(({ sheet }) => sheet.isFlat) ? scale * WORTH.flat : scale;
  };
  let best = { layout: usual, worth: worthOf(usual) * GAIN_MIN };
  // Callouts need the free room of the usual layout, so it stays unless it cannot be read.
  const enough = hasCallouts ? LEGIBLE_FROM * WORTH.illegible * GAIN_MIN : LARGE_ENOUGH;
  if (best.worth >= enough) return usual;
  for (const room of WIDTHS.flatMap((width) => HEIGHTS.map((height) => ({ width, height })))) {
    const layout = { frames: draw(room), room };
    const worth = worthOf(layout);
    const losesPods = !isSmall(layout) && countTiles(layout) < countTiles(usual);
    if (worth > best.worth && !losesPods) best = { layout, worth };
  }
  return best.layout;
}
