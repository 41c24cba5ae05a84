import { overlaps, type Point, type Rect } from '../../../../base/kit/geometry.ts';
import { segmentsOf } from '../../../../base/kit/polyline.ts';

/** Where a wire may join a thing. */
export interface Port {
  /** From the thing's edge to the first point outside all blocks. */
  readonly stub: readonly Point[];
  /** The x of the vertical lanes that the wire may take from there, the best first. */
  readonly lanes: readonly number[];
}

/** The free ways of a frame. */
interface Ground {
  readonly blocks: readonly Rect[];
  /** The y of the horizontal lanes. */
  readonly streets: readonly number[];
}

/** A wire to be found. Wires with the same `from` or the same `to` may share a lane. */
interface Wanted {
  readonly from: string;
  readonly to: string;
  readonly start: Point;
  readonly end: Point;
  readonly lanes: readonly [readonly number[], readonly number[]];
}

const BEND = 14;
const SHARED = 60;
/** The streets with the shortest detour are tried first, and the others only if all of them are blocked. */
const STREETS_TRIED = 12;

/** Removes repeated points, and those in line with their neighbours. */
export function straighten(points: readonly Point[]): Point[] {
  const kept: Point[] = [];
  for (const p of points) {
    const [a, b] = [kept.at(-2), kept.at(-1)];
    if (a && b && ((a[0] === b[0] && b[0] === p[0]) || (a[1] === b[1] && b[1] === p[1])))
      kept.pop();
    if (kept.at(-1)?.[0] !== p[0] || kept.at(-1)?.[1] !== p[1]) kept.push(p);
  }
  return kept;
}

function runTogether(a: Rect, b: Rect): boolean {
  if (a.w === 0 && b.w === 0)
    return Math.abs(a.x - b.x) < 4 && a.y <= b.y + b.h && b.y <= a.y + a.h;
  return a.h + b.h === 0 && Math.abs(a.y - b.y) < 4 && a.x <= b.x + b.w && b.x <= a.x + a.w;
}

function candidates({ start, end, lanes }: Wanted, streets: readonly number[], count: number) {
  const detour = (y: number): number => Math.abs(y - start[1]) + Math.abs(y - end[1]);
  const near = streets.toSorted((a, b) => detour(a) - detour(b)).slice(0, count);
  const all = [...new Set([end[1], start[1], ...near])].flatMap((y) =>
    lanes[0].flatMap((x, i) =>
      lanes[1].map((u, j) => {
        const points = straighten([start, [x, start[1]], [x, y], [u, y], [u, end[1]], end]);
        const parts = segmentsOf(points);
        return { points, parts, cost: parts.reduce((sum, s) => sum + s.w + s.h + BEND, i + j) };
      }),
    ),
  );
  return all.sort((a, b) => a.cost - b.cost);
}

/** Returns the cheapest line that avoids all blocks and, where it can, the lanes of `others`. */
export function findWire(
  wanted: Wanted,
  ground: Ground,
  others: readonly Rect[] = [],
  count = STREETS_TRIED,
): Point[] {
  const all = candidates(wanted, ground.streets, count);
  let best = { points: all[0]!.points, cost: Infinity };
  for (const { points, parts, cost } of all) {
    if (cost >= best.cost) break;
    if (parts.some((s) => ground.blocks.some((block) => overlaps(s, block)))) continue;
    const shared = parts.filter((s) => others.some((other) => runTogether(s, other))).length;
    if (cost + shared * SHARED < best.cost) best = { points, cost: cost + shared * SHARED };
  }
  const isBlocked = best.cost === Infinity && count < ground.streets.length;
  return isBlocked ? findWire(wanted, ground, others, Infinity) : best.points;
}

const found = new Map<string, readonly Point[][]>();
const FOUND_MAX = 16;

/** Finds wires in the given order. Results are cached, because a change of Pods moves no wire. */
export function findWires(all: readonly Wanted[], ground: Ground): readonly Point[][] {
  const question = JSON.stringify([all, ground.blocks, ground.streets]);
  const known = found.get(question);
  if (known) return known;
  const parts: Rect[][] = [];
  const wires = all.map((wanted) => {
    const others = parts.filter((_, i) => all[i]!.from !== wanted.from && all[i]!.to !== wanted.to);
    const points = findWire(wanted, ground, others.flat());
    parts.push(segmentsOf(points));
    return points;
  });
  if (found.size >= FOUND_MAX) found.clear();
  found.set(question, wires);
  return wires;
}

export function between(from: Port, to: Port): Pick<Wanted, 'start' | 'end' | 'lanes'> {
  return { start: from.stub.at(-1)!, end: to.stub.at(-1)!, lanes: [from.lanes, to.lanes] };
}

/** Returns a found line together with the stubs at its ends. */
export function joined(from: Port, line: readonly Point[], to: Port): Point[] {
  return straighten([...from.stub, ...line, ...to.stub.toReversed()]);
}
