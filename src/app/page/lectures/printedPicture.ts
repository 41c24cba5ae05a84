import { fitPicture } from '../../base/draw/fitPicture.ts';
import { PLACES } from '../../base/draw/Place.ts';
import type { Rect } from '../../base/kit/geometry.ts';
import { boundsOf, rectAt } from '../../base/kit/geometry.ts';

/** The width that can be printed on both A4 and Letter, px. */
export const PAPER_WIDTH = 700;
const MARGIN = 6;

/** The part of a slide that has its picture. */
export interface Crop {
  readonly rect: Rect;
  /** The size of its smallest label on the slide, px. */
  readonly smallestText: number;
}

function isPainted(part: Element): boolean {
  if (part instanceof SVGElement)
    return part instanceof SVGGraphicsElement && !part.firstElementChild;
  const { backgroundColor, borderTopWidth } = getComputedStyle(part);
  return hasText(part) || backgroundColor !== 'rgba(0, 0, 0, 0)' || borderTopWidth !== '0px';
}

function hasText({ childNodes }: Element): boolean {
  return [...childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
}

function textSizeOf(part: Element): number {
  let scale = 1;
  for (let at: Element | null = part; at; at = at.parentElement) {
    const toScreen = at instanceof SVGGraphicsElement && at.getScreenCTM();
    scale *= toScreen
      ? Math.hypot(toScreen.c, toScreen.d)
      : parseFloat(getComputedStyle(at).scale) || 1;
    if (toScreen) break;
  }
  return scale * parseFloat(getComputedStyle(part).fontSize);
}

/** Measures what a slide draws in its picture. The picture of an experiment includes its question and controls. */
export function measureCrop(slide: Element): Crop {
  const root = slide.querySelector('.slide-picture') ?? slide.querySelector('.slide') ?? slide;
  const [origin, limit] = [slide, root].map((part) => part.getBoundingClientRect()) as [
    DOMRect,
    DOMRect,
  ];
  const parts = [...root.querySelectorAll(':not(.sr, .sr *, defs *, .kind-icon text)')]
    .map((part) => ({ part, box: part.getBoundingClientRect() }))
    .filter(({ part, box }) => box.width > 1 && box.top < limit.bottom && isPainted(part));
  const rects = (parts.length > 0 ? parts : [{ box: limit }]).map(({ box }) => {
    const [left, top] = [Math.max(box.left, origin.left), Math.max(box.top, limit.top)];
    const [right, bottom] = [Math.min(box.right, origin.right), Math.min(box.bottom, limit.bottom)];
    return rectAt(left - origin.left, top - origin.top, right - left, bottom - top);
  });
  const sizes = parts.flatMap(({ part }) => (hasText(part) && textSizeOf(part)) || []);
  return {
    rect: boundsOf(rects, MARGIN),
    smallestText: Math.min(PLACES.slide.leastText * 1.5, ...sizes),
  };
}

/** Returns how a picture fits on paper. It takes no more room than its labels need. */
export function fitOnPaper({ rect, smallestText }: Crop, width = PAPER_WIDTH) {
  const scaleMax = PLACES.print.leastText / smallestText;
  const layout = { width: rect.w, height: rect.h, smallestText, scaleMax };
  return fitPicture({ ...PLACES.print, box: { width, height: Infinity } }, [layout]);
}

/** A picture that would be illegible on paper is drawn again on slides of these heights. The last holds two whole pictures. */
const TALL_HEIGHTS = [1080, 1280];

/** Redraws a picture ever higher until it is legible on paper, and returns the one with the largest labels. */
export async function legiblePrint<Print extends Crop>(
  first: Print | undefined,
  redraw: (height: number) => Promise<Print>,
): Promise<Print> {
  const printedText = (one: Crop): number => one.smallestText * fitOnPaper(one).scale;
  let best = first;
  for (const height of TALL_HEIGHTS) {
    if (best && !fitOnPaper(best).isCramped) break;
    const tall = await redraw(height);
    // With more room, a picture may choose a fuller layout with smaller labels.
    if (!best || printedText(tall) > printedText(best)) best = tall;
  }
  return best!;
}
