import type { Size } from '../kit/geometry.ts';

/** What a place asks of the pictures in it. */
export interface Place {
  /** The size of the smallest legible text, px. */
  readonly leastText: number;
  /** The reader can scroll. Elsewhere a picture is always shown whole. */
  readonly scrolls: boolean;
  /** It is so low that a picture should leave out its unlit parts rather than scroll. */
  readonly dropsUnlit?: boolean;
}

const PX_PER_POINT = 96 / 72;

/** `page` includes phones and embeds. A slide is measured at 1280 × 720. */
export const PLACES = {
  page: { leastText: 12, scrolls: true },
  lesson: { leastText: 12, scrolls: false },
  slide: { leastText: 20, scrolls: false },
  /** A live slide, whose commands may add objects that it had no room for. */
  demo: { leastText: 16, scrolls: false },
  uprightSlide: { leastText: 12, scrolls: false },
  print: { leastText: 8 * PX_PER_POINT, scrolls: false },
} as const satisfies Record<string, Place>;

/** One way to draw a picture, in its own units. A side of 0 needs no room. */
export interface Layout extends Size {
  /** The size of its smallest text. */
  readonly smallestText: number;
  /** It is not enlarged further. */
  readonly scaleMax?: number;
}

/** The layout that a box gets. */
export interface Fit<L extends Layout = Layout> {
  readonly layout: L;
  /** Pixels for each of its units. */
  readonly scale: number;
  /** The box in its units, or the layout's height if that is more. */
  readonly room: Size;
  /** It is higher than the box, which has to scroll. */
  readonly overflows: boolean;
  /** The box is too small to show it both whole and legibly. */
  readonly isCramped: boolean;
}

/** Rounding must not make a layout illegible or too high, px. */
const SLACK = 0.01;

/**
 * Returns the first layout that is legible in a box; `layouts` go from the fullest to the most compact.
 * If there is none, the one with the largest text is shown, and scrolls downward where it can.
 * The box's height may be infinite. Layouts that are costly can come from a generator.
 */
export function fitPicture<L extends Layout>(
  box: Size,
  { leastText, scrolls }: Place,
  layouts: Iterable<L>,
): Fit<L> {
  const cramped = [];
  for (const layout of layouts) {
    const { width, height, smallestText, scaleMax = Infinity } = layout;
    const across = box.width / width;
    const whole = Math.min(across, box.height / height, scaleMax);
    const legible = leastText / smallestText;
    const scale = scrolls ? Math.max(whole, Math.min(legible, across)) : whole;
    const overflows = height * scale > box.height + SLACK;
    const lack = Math.max(0, leastText - smallestText * scale - SLACK);
    const room = { width: box.width / scale, height: Math.max(height, box.height / scale) };
    const fit = { layout, scale, room, overflows, isCramped: overflows || lack > 0 };
    if (!fit.isCramped) return fit;
    cramped.push({ fit, lack, height: room.height * scale });
  }
  return cramped.sort((a, b) => a.lack - b.lack || a.height - b.height)[0]!.fit;
}
