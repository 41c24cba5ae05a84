import type { Size } from '../kit/geometry.ts';
import type { Place } from './Place.ts';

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
  readonly box: Size;
  /** It is higher than the box, which has to scroll. */
  readonly overflows: boolean;
  /** The box is too small to show it both whole and legibly. */
  readonly isCramped: boolean;
}

/** Rounding must not make a layout illegible or too high, px. */
const SLACK = 0.01;

/**
 * Returns the first layout that is legible in a place; `layouts` go from the fullest to the most compact.
 * If there is none, the one with the largest text is shown, and scrolls downward where it can.
 * Layouts that are costly can come from a generator.
 */
export function fitPicture<L extends Layout>(
  { box, leastText, scrolls }: Place,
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
    const inner = { width: box.width / scale, height: Math.max(height, box.height / scale) };
    const fit = { layout, scale, box: inner, overflows, isCramped: overflows || lack > 0 };
    if (!fit.isCramped) return fit;
    cramped.push({ fit, lack, height: inner.height * scale });
  }
  return cramped.sort((a, b) => a.lack - b.lack || a.height - b.height)[0]!.fit;
}
