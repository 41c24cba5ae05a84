import type { Rect } from '../../base/kit/geometry.ts';

/** Where a bubble is in the window, on which side of its Pod, and where along its edge the tip is. */
export interface BubblePlace {
  readonly x: number;
  readonly y: number;
  readonly side: 'left' | 'right' | 'above' | 'below' | 'apart';
  readonly tip: number;
}

/** The distance to the Pod and to the edge of the map, px. */
const GAP = 18;
const MARGIN = 8;

function within(value: number, least: number, most: number): number {
  return Math.round(Math.max(least, Math.min(value, most)));
}

/**
 * Places a bubble in the first place with room: beside a single Pod, below all Pods, in `spare`,
 * a box outside the map, or above `ceiling`, the top of the Pods' nodes.
 */
export function placeBubble(
  { w, h }: Pick<Rect, 'w' | 'h'>,
  pods: readonly Rect[],
  map: Rect,
  { ceiling = Infinity, spare }: { ceiling?: number; spare?: Rect | undefined } = {},
): BubblePlace {
  const [left, right] = [map.x + MARGIN, map.x + map.w - MARGIN - w];
  const [top, bottom] = [map.y + MARGIN, map.y + map.h - MARGIN - h];
  const pod = pods.toSorted((a, b) => a.x - b.x)[pods.length >> 1] ?? { ...map, y: map.y + map.h };
  const [midX, midY] = [pod.x + pod.w / 2, pod.y + pod.h / 2];
  if (pods.length === 1) {
    const y = within(midY - h / 2, top, bottom);
    const tip = within(midY - y, GAP, h - GAP);
    const [before, after] = [Math.round(pod.x - GAP - w), Math.round(pod.x + pod.w + GAP)];
    if (before >= left && before <= right) return { x: before, y, side: 'left', tip };
    if (after >= left && after <= right) return { x: after, y, side: 'right', tip };
  }
  const x = within(midX - w / 2, left, right);
  const tip = within(midX - x, GAP, w - GAP);
  const floor = Math.max(pod.y + pod.h, ...pods.map((p) => p.y + p.h));
  if (floor + MARGIN <= bottom)
    return { x, y: within(floor + GAP, top, bottom), side: 'below', tip };
  if (spare && spare.h >= h) return { x, y: Math.round(spare.y), side: 'apart', tip };
  const y = within(Math.min(ceiling, pod.y, ...pods.map((p) => p.y)) - GAP - h, top, bottom);
  return { x, y, side: 'above', tip };
}
