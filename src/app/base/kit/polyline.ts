import { between, clamp, distance, type Point, type Rect, rectBetween } from './geometry.ts';

/** Returns the length of a line through points. */
export function lengthOf(points: readonly Point[]): number {
  return points.reduce((sum, point, i) => sum + distance(point, points[i - 1] ?? point), 0);
}

/** Returns the rectangle around each straight part of a line. */
export function segmentsOf(points: readonly Point[]): Rect[] {
  return points.slice(1).map((end, i) => rectBetween(points[i]!, end));
}

/** Returns the part of a line between two distances from its start. */
export function partOf(points: readonly Point[], from: number, to: number): readonly Point[] {
  const kept: Point[] = [];
  let passed = 0;
  for (const [i, end] of points.slice(1).entries()) {
    const length = distance(points[i]!, end);
    const at = (far: number) => between(points[i]!, end, Math.min(1, (far - passed) / length));
    if (length > 0 && passed + length >= from && passed <= to) {
      if (kept.length === 0) kept.push(at(from));
      kept.push(at(to));
    }
    passed += length;
  }
  return kept.length > 0 ? kept : points.slice(-1);
}

/** Returns a line up to where it comes closest to a point. */
export function upToNearest(points: readonly Point[], target: Point): readonly Point[] {
  const nearest = points.slice(1).map((end, i) => {
    const [x, y] = points[i]!;
    const projected = (target[0] - x) * (end[0] - x) + (target[1] - y) * (end[1] - y);
    return between([x, y], end, clamp(projected / (distance([x, y], end) ** 2 || 1), 0, 1));
  });
  const distances = nearest.map((point) => distance(point, target));
  const i = distances.indexOf(Math.min(...distances));
  return i < 0 ? points : [...points.slice(0, i + 1), nearest[i]!];
}
