export type Point = readonly [x: number, y: number];

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export function box(x: number, y: number, width: number, height: number): Box {
  return { x, y, width, height };
}

export function boxAround([x, y]: Point, width: number, height = width): Box {
  return box(x - width / 2, y - height / 2, width, height);
}

/** Returns the smallest box with two opposite corners. */
export function boxBetween([a, b]: Point, [c, d]: Point): Box {
  return box(Math.min(a, c), Math.min(b, d), Math.abs(c - a), Math.abs(d - b));
}

export function middleOf({ x, y, width, height }: Box): Point {
  return [x + width / 2, y + height / 2];
}

/** Returns the path data of a line with round corners. */
export function lineThrough(points: readonly Point[], radius = 16): string {
  const distinct = points.filter((p, i) => i === 0 || p.join() !== points[i - 1]!.join());
  const parts = distinct.map(([x, y], i) => {
    const [before, after] = [distinct[i - 1], distinct[i + 1]];
    if (!before) return `M${x},${y}`;
    if (!after) return `L${x},${y}`;
    const toward = ([a, b]: Point): string => {
      const part = Math.min(radius / Math.hypot(a - x, b - y), 0.5);
      return `${Math.round(x + (a - x) * part)},${Math.round(y + (b - y) * part)}`;
    };
    return `L${toward(before)}Q${x},${y} ${toward(after)}`;
  });
  return parts.join('');
}
