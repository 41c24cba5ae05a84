import type { CSSProperties } from 'react';

/** A position in a picture's own units, from its upper left corner. */
export type Point = readonly [x: number, y: number];

/** A rectangle: its upper left corner, its width and its height. */
export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/** The measured size of an element, or the room of a picture. */
export type Size = {
  readonly width: number;
  readonly height: number;
};

/** Keeps a number within two limits. If they cross, the lower one wins. */
export function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(value, most));
}

export function rectAt(x: number, y: number, width: number, height: number): Rect {
  return { x, y, w: width, h: height };
}

/** Returns the rectangle that has a point as its middle. */
export function rectAround([x, y]: Point, width: number, height = width): Rect {
  return rectAt(x - width / 2, y - height / 2, width, height);
}

/** Returns the rectangle that has two points as opposite corners. */
export function rectBetween([x1, y1]: Point, [x2, y2]: Point): Rect {
  return rectAt(Math.min(x1, x2), Math.min(y1, y2), Math.abs(x2 - x1), Math.abs(y2 - y1));
}

/** Returns the smallest rectangle around one or more others, with a margin. */
export function boundsOf(rects: readonly Rect[], marginX = 0, marginY = marginX): Rect {
  const xs = rects.flatMap(({ x, w }) => [x - marginX, x + w + marginX]);
  const ys = rects.flatMap(({ y, h }) => [y - marginY, y + h + marginY]);
  return rectBetween([Math.min(...xs), Math.min(...ys)], [Math.max(...xs), Math.max(...ys)]);
}

export function middleOf({ x, y, w, h }: Rect): Point {
  return [x + w / 2, y + h / 2];
}

/** Returns whether two rectangles overlap, or are closer than `gap`. */
export function overlaps(a: Rect, b: Rect, gap = 0): boolean {
  return (
    a.x < b.x + b.w + gap && b.x < a.x + a.w + gap && a.y < b.y + b.h + gap && b.y < a.y + a.h + gap
  );
}

export function sharedArea(a: Rect, b: Rect): number {
  const width = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

/** Returns the style that puts an absolutely positioned element on a rectangle. */
export function rectStyle({ x, y, w, h }: Rect): CSSProperties {
  return { left: x, top: y, width: w, height: h };
}

export function distance(from: Point, to: Point): number {
  return Math.hypot(to[0] - from[0], to[1] - from[1]);
}

/** Returns the point at a share of the way from one point to another. */
export function between(from: Point, to: Point, share: number): Point {
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
}

/** Returns the path data of a line through points, with round corners. */
export function lineThrough(points: readonly Point[], radius = 10): string {
  // A repeated point has no direction in which its corner could bend.
  const distinct = points.filter((point, i) => i === 0 || distance(point, points[i - 1]!) > 0);
  const parts = distinct.map((point, i) => {
    const [before, after] = [distinct[i - 1], distinct[i + 1]];
    // A line of one point still has a place, for what moves along it.
    if (distinct.length === 1) return `M${point.join()}h0`;
    if (!before || !after) return `${before ? 'L' : 'M'}${point.join()}`;
    // A bend takes at most half of a stretch, and leaves the rest to the next one.
    const bend = Math.min(radius, distance(point, before) / 2, distance(point, after) / 2);
    const toward = (end: Point): string => between(point, end, bend / distance(point, end)).join();
    return `L${toward(before)}Q${point.join()} ${toward(after)}`;
  });
  return parts.join('');
}
