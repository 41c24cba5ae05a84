import type { Point, Rect } from '../../../base/kit/geometry.ts';
import { BROWSER } from '../Places.ts';
import type { Graph, Link } from './Graph.ts';
import { GAP, INLET, type Plan, TRUNK_X } from './layout/Plan.ts';

/** The radius of a Service's disc, and how far its middle is before its card, em. */
export const DISC = { radius: 0.62, out: 0.04 };
/** A call that runs to the left has its ends this far above the lower edges of its cards, apart from the others. */
const TURNED_RISE = 0.42;
/** How far a call between two cards of one column swings out. */
const SWING = 0.75;
const CURVE_STEPS = 16;
/** The share of its width over which a curve bends at each end. Rounder ones are steep in the middle, and run into each other there. */
const BEND = 0.24;

/** A link's line. Lines that share an end have equal pieces. */
export interface Line {
  readonly pieces: readonly (readonly Point[])[];
  /** Its tip points to the left. */
  readonly isTurned: boolean;
}

/** Returns the points of a curve that leaves and arrives level. */
export function curve([x, y]: Point, [u, v]: Point): Point[] {
  if (Math.abs(y - v) < 0.001)
    return [
      [x, y],
      [u, v],
    ];
  return Array.from({ length: CURVE_STEPS + 1 }, (_, i): Point => {
    const t = i / CURVE_STEPS;
    const along = 3 * t * (1 - t) * (BEND * (1 - t) + (1 - BEND) * t) + t ** 3;
    return [x + (u - x) * along, y + (v - y) * t * t * (3 - 2 * t)];
  });
}

/** Returns where a line ends at a card or a stack: before its disc if it has one. */
export function inletOf({ x, y, h }: Rect, hasDisc: boolean): Point {
  return [x - (hasDisc ? DISC.radius + DISC.out + 0.1 : 0.12), y + h / 2];
}

/** Returns for each column between two others the gap between its cards that is nearest to a straight line. */
function gapsBetween(
  { stacks }: Plan,
  [first, last]: readonly [number, number],
  from: number,
  to: number,
): number[] {
  return Array.from({ length: last - first - 1 }, (_, i) => {
    const wish = from + ((to - from) * (i + 1)) / (last - first);
    return [...stacks.values()]
      .filter(({ column }) => column === first + i + 1)
      .flatMap(({ y, h }) => [y - GAP / 2, y + h + GAP / 2])
      .reduce((a, b) => (Math.abs(b - wish) < Math.abs(a - wish) ? b : a));
  });
}

/** Returns the pieces from a point at the right of one column to a point at the left of a later one. */
function across(
  plan: Plan,
  id: string,
  span: readonly [number, number],
  [start, end]: readonly [Point, Point],
): Point[][] {
  const lanes = plan.lanes.get(id) ?? gapsBetween(plan, span, start[1], end[1]);
  const pieces: Point[][] = [];
  let at = start;
  for (const [i, y] of [...lanes, end[1]].entries()) {
    const { x, w } = plan.columns[span[0] + 1 + i]!;
    const inlet: Point = [x - INLET, y];
    const next: Point = i < lanes.length ? [x + w, y] : end;
    // The browser's wire comes down the margin.
    const way: Point[] = span[0] + i < 0 ? [at, [TRUNK_X, y], inlet] : curve(at, inlet);
    pieces.push(way, [inlet, next]);
    at = next;
  }
  return pieces;
}

/** Returns the line from a card or the browser to a stack. A link that the plan lacks passes between the cards. */
export function lineOf(
  plan: Plan,
  graph: Graph,
  { id, from, to }: Pick<Link, 'id' | 'from' | 'to'>,
): Line {
  const target = plan.stacks.get(to)!;
  const inlet = inletOf(target, graph.homeOf(to)!.stack.services.length > 0);
  if (from === BROWSER)
    return {
      pieces: across(plan, id, [-1, target.column], [[TRUNK_X, 0], inlet]),
      isTurned: false,
    };
  const { x, y, w, h } = plan.cards.get(from)!;
  const { column } = plan.stacks.get(graph.homeOf(from)!.stack.id)!;
  const start: Point = [x + w, y + h / 2];
  if (column < target.column)
    return { pieces: across(plan, id, [column, target.column], [start, inlet]), isTurned: false };
  const end: Point = [target.x + target.w + 0.12, target.y + target.h - TURNED_RISE];
  if (column === target.column) {
    const side = start[0] + SWING;
    return { pieces: [[start, [side, start[1]], [side, end[1]], end]], isTurned: true };
  }
  const pieces = across(plan, id, [target.column, column], [end, [x, y + h - TURNED_RISE]]);
  return { pieces: pieces.map((piece) => piece.toReversed()).toReversed(), isTurned: true };
}
