export type Point = readonly [x: number, y: number];

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The part of the plane that the picture shows. */
export const FRAME: Box = { x: 15, y: 7, width: 1214, height: 512 };

/** The line from the client down into the kernel. */
export const SPINE = 240;
/** The client's lower edge, and the border between user space and kernel. */
export const CLIENT_BOTTOM = 126;
export const BORDER = 160;
/** The lane of tracked connections. */
export const LANE = 218;
/** The middle of the mechanisms, and the ways out of them. */
export const MIDDLE = 388;
export const EXITS = [318, MIDDLE, 458] as const;
/** The column of the dice, and the way to it from the ladder. */
export const DICE = 584;
export const RISER = 538;
export const GATE = 694;
export const KERNEL_RIGHT = 932;
/** The left edge of the backends' cards, and their middles. */
export const CARD = 1018;
export const CARDS = [96, 278, 458] as const;
/** The two legs of the userspace arch, and their upper end. */
export const UP = 486;
export const DOWN = 730;
export const SOCKET = 134;

export const HUB: Point = [462, MIDDLE];
export const DIAL_RADIUS = 114;
/** The Service's cell in the map. */
export const CELL: Point = [477, MIDDLE];
export const REDIRECT: Point = [356, MIDDLE];
/** Where a rule rejects or drops a packet that has no endpoint. */
export const STOP: Point = [650, MIDDLE];

export function boxAround([x, y]: Point, width: number, height = width): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function rungY(row: number): number {
  return 304 + 37 * row;
}

export function rungBox(row: number): Box {
  return { x: 260, y: rungY(row) - 15, width: 258, height: 30 };
}

/** Returns a thin rung of the userspace mode. */
export function barBox(row: number): Box {
  return { x: 262, y: 264 + 20 * row, width: 120, height: 10 };
}

/** Returns the cell of a map's nth element besides the Service's. The places mean nothing. */
export function cellBox(nth: number): Box {
  const scattered = (3 + nth * 7) % 24;
  const place = scattered < 14 ? scattered : scattered + 1;
  const [x, y] = CELL;
  return boxAround([x - 41 * (4 - (place % 5)), y + 41 * (Math.floor(place / 5) - 2)], 36);
}

export function cardBox(y: number): Box {
  return { x: CARD, y: y - 50, width: 198, height: 100 };
}

/** Returns the point of the dial at the height of an exit. */
export function contactAt(y: number): Point {
  return [HUB[0] + Math.round(Math.sqrt(DIAL_RADIUS ** 2 - (y - MIDDLE) ** 2)), y];
}

/** Returns the curve of a lookup, from the border to what it finds. */
export function swoopTo([x, y]: Point): string {
  return `M${SPINE},${BORDER}V250C${SPINE},350 290,${y} ${x},${y}`;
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
