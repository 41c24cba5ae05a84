import { ZOOM_MAX } from '../../../../base/graph/focus.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import { SINGLE_BELOW, WORKLOADS_MAX } from './frames.ts';
import { FRAME_GAP, heightOf, type Placed } from './places.ts';

/** At this scale the smallest text has 11 px. */
export const LEGIBLE = 0.92;
/** The width that three columns need at full size. */
const THREE_COLUMNS = 720;
/** The ratio between two scales that are tried. */
const STEP = 1.1;
/** An enlarged card keeps room for so many Pods, so that the first scaling moves nothing. */
const KEPT_LEAST = 3;

/** More open frames than this do not fit however low they are drawn. */
const SHARING_MAX = 3;

/** Frames, and the room that they were laid out in. */
export interface Scaled {
  readonly frames: readonly Placed[];
  readonly room: Size;
  /** How much larger than the room its panel is. */
  readonly scale: number;
}

/** Returns whether the frames fit and lose nothing. Cards that are small in `usual` must need no more rows than there. */
function isRoomy({ frames, room }: Scaled, usual: Scaled): boolean {
  return frames.every(({ sheet, top }, i) => {
    const before = usual.frames[i]!.sheet;
    const isWhole =
      before.form === 'small'
        ? sheet.form === 'small' && sheet.cardsEnd <= before.cardsEnd
        : sheet.form === 'full' && !sheet.isFlat && sheet.kept >= KEPT_LEAST;
    const fits = sheet.width <= room.width && top + sheet.height <= room.height;
    return fits && (isWhole || sheet.form === 'folded');
  });
}

/** Returns whether a Namespace has small cards although it has few workloads. */
function isCramped({ frames }: Scaled): boolean {
  return frames.some(
    ({ sheet }) => sheet.form === 'small' && sheet.ns.workloads.length <= WORKLOADS_MAX,
  );
}

/** Lays the frames out in a room. The open ones leave the folded rows their height, and share the rest if they must. */
function laidOut(room: Size, draw: (room: Size) => readonly Placed[]): Omit<Scaled, 'scale'> {
  const frames = draw(room);
  if (heightOf(frames) <= room.height) return { frames, room };
  const folded = frames.filter(({ sheet }) => sheet.form === 'folded');
  const left = folded.reduce((rest, { sheet }) => rest - sheet.height, room.height - FRAME_GAP);
  const open = frames.length - folded.length;
  if (open === 0 || open > SHARING_MAX || left < room.height / 2) return { frames, room };
  const lower = draw({ ...room, height: Math.floor(left / open) });
  const keepsForms = lower.every(({ sheet }, i) => sheet.form === frames[i]!.sheet.form);
  return { frames: keepsForms ? lower : frames, room };
}

/** The scales that are tried for a drawing that must be whole, and does not fit. */
const WIDER = [LEGIBLE, 0.82, 0.72];

/** Returns the scale at which all frames are in view. */
function wholeScale({ frames, room, scale }: Scaled): number {
  return scale * Math.min(1, room.height / heightOf(frames));
}

/** Returns the scale that leaves a panel room for three columns. */
export const roomyScale = (width: number, usual: number): number =>
  Math.min(usual, width / THREE_COLUMNS);

/**
 * Lays the frames out in the smallest room in which they lose nothing; the camera then enlarges that
 * room to the panel. The scale is between `usual` and `most`, or less where cards at full size need that.
 */
export function largestScaled(
  panel: Size,
  {
    usual,
    most,
    isWhole,
  }: { readonly usual: number; readonly most: number; readonly isWhole?: boolean },
  draw: (room: Size) => readonly Placed[],
): Scaled {
  const at = (scale: number): Scaled => {
    const room = {
      width: Math.floor(panel.width / scale),
      height: Math.floor(panel.height / scale),
    };
    return { ...laidOut(room, draw), scale };
  };
  const least = Math.max(LEGIBLE, Math.min(most, roomyScale(panel.width, usual)));
  const first = at(least);
  if (isWhole && (isCramped(first) || wholeScale(first) < LEGIBLE)) {
    // A wider layout is lower, so it may have to shrink less.
    const tried = [first, ...WIDER.map(at)].sort((a, b) => wholeScale(b) - wholeScale(a));
    return tried.find((one) => !isCramped(one) && wholeScale(one) >= WIDER.at(-1)!) ?? tried[0]!;
  }
  if (isCramped(first) && !isCramped(at(LEGIBLE))) {
    for (let scale = least / STEP; scale > LEGIBLE; scale /= STEP) {
      const scaled = at(scale);
      if (!isCramped(scaled)) return scaled;
    }
    return at(LEGIBLE);
  }
  if (!isRoomy(first, first)) return first;
  const largest = Math.min(most, ZOOM_MAX, panel.width / (SINGLE_BELOW + 1));
  for (let scale = largest; scale > least; scale /= STEP) {
    const scaled = at(scale);
    if (isRoomy(scaled, first)) return scaled;
  }
  return first;
}
