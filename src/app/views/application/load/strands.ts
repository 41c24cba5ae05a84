import type { Application } from '../../../../protocol/application.ts';
import { distance, type Point } from '../../../base/kit/geometry.ts';
import { segmentsOf, upToNearest } from '../../../base/kit/polyline.ts';
import type { Strand } from '../../../panels/canvas/drops/Strand.ts';
import type { Places } from '../Places.ts';
import { BROWSER, gateKey } from '../Places.ts';
import type { Branch, Flow } from './flows.ts';

/** The width of a whole load, and the least width of a part of it. */
const LOAD_PX = 15;
const STRAND_MIN_PX = 1.5;
/** Drops are this far apart at the highest rate, or at `FULL_RATE` if all rates are lower. */
const DROPS_APART_PX = 11;
const FULL_RATE = 20;
/** A cross stands this far before the end of its wire, clear of the socket. */
const CROSS_BEFORE_PX = 16;

const SOCKET_OUT_PX = 4;
/** The lengths that cover the tip of a wire, and that of the widest wire of a weight. */
const TIP_PX = { usual: 11, weight: 16 };

interface Lane extends Branch {
  readonly points: readonly Point[];
}

const ways = new WeakMap<Places, Map<string, readonly Point[] | undefined>>();

/** Returns a way. It is searched once for each layout, since the loads change every second. */
function wayOf(places: Places, from: string, to: string): readonly Point[] | undefined {
  const known = ways.get(places) ?? new Map<string, readonly Point[] | undefined>();
  const id = `${from} ${to}`;
  ways.set(places, known);
  if (!known.has(id)) known.set(id, places.way(from, to));
  return known.get(id);
}

function direction([ax, ay]: Point, [bx, by]: Point): Point {
  const length = distance([ax, ay], [bx, by]) || 1;
  return [(bx - ax) / length, (by - ay) / length];
}

/** Removes the sideways steps that are narrower than a load, in which its strands would cross. */
function withoutJogs(points: readonly Point[]): readonly Point[] {
  const i = points.findIndex((point, n) => {
    const next = n > 1 && n < points.length - 2 ? points[n + 1] : undefined;
    return next !== undefined && distance(point, next) < LOAD_PX;
  });
  if (i < 0) return points;
  const [[x, y], [ax, ay], [bx, by]] = points.slice(i - 1) as [Point, Point, Point];
  return withoutJogs(points.toSpliced(i - 1, 3, [x + bx - ax, y + by - ay]));
}

/** Moves a right-angled way to its left, except for the segment that touches the Pod. */
function shifted(points: readonly Point[], px: number, fixed: number): readonly Point[] {
  const shifts = points.slice(1).map((p, i): Point => {
    const [dx, dy] = direction(points[i]!, p);
    return i === fixed ? [0, 0] : [dy * px, -dx * px];
  });
  return points.map(([x, y], i) => {
    const [a, b] = [shifts[i - 1] ?? [0, 0], shifts[i] ?? [0, 0]];
    return [x + (a[0] || b[0]), y + (a[1] || b[1])];
  });
}

/** In an overview card the Service is a disc on its edge, and a ribbon from there would cover the chip. */
function liesOnCard(points: readonly Point[]): boolean {
  return points.length === 2 && Math.abs(points[1]![0] - points[0]![0]) < 3 * LOAD_PX;
}

function beforeEnd(points: readonly Point[]): Point {
  const end = points.at(-1)!;
  const [dx, dy] = direction(points.at(-2)!, end);
  return [end[0] - dx * CROSS_BEFORE_PX, end[1] - dy * CROSS_BEFORE_PX];
}

/** Joins the branches that have the same way, as the Pods of an overview card do. */
function lanesOf(
  branches: readonly Branch[],
  wayTo: (key: string) => readonly Point[] | undefined,
): Lane[] {
  const lanes = new Map<string, Lane>();
  for (const b of branches) {
    const points = wayTo(b.key);
    if (!points || points.length < 2) continue;
    const id = points.join();
    const other = lanes.get(id) ?? { ...b, points, calls: 0 };
    const calls = other.calls + b.calls;
    const failing = (other.failing * other.calls + b.failing * b.calls) / calls;
    lanes.set(id, { ...(b.failing > other.failing ? { ...b, points } : other), calls, failing });
  }
  return [...lanes.values()];
}

/** Lays the loads along the wires of the diagram. */
class Weaver {
  readonly #places: Places;
  readonly #workloads: ReadonlyMap<string, string>;
  readonly #fullRate: number;

  constructor(places: Places, facts: Pick<Application, 'namespaces'>, flows: readonly Flow[]) {
    const workloads = facts.namespaces.flatMap((n) => n.workloads);
    this.#places = places;
    this.#workloads = new Map(workloads.flatMap((w) => w.pods.map((p) => [p.key, w.key])));
    this.#fullRate = Math.max(FULL_RATE, ...flows.map((f) => f.rate));
  }

  /** Returns the strands from the callers to a Service, or from the Service to its Pods. */
  strands(flow: Flow, side: 'callers' | 'pods'): readonly Strand[] {
    const { via } = flow;
    const isOut = side === 'pods';
    // Without one of its ends, a ribbon would lead to the name of the frame.
    const drawn = flow[side].filter(
      ({ key }) => ![key, via].some((end) => this.#places.omits(end)),
    );
    const lanes = lanesOf(drawn, (key) =>
      isOut ? wayOf(this.#places, via, key) : wayOf(this.#places, key || BROWSER, via),
    );
    const height = (l: Lane): number => l.points.at(isOut ? -1 : 0)![1];
    const total = lanes.reduce((n, l) => n + l.calls, 0);
    const px = LOAD_PX * (flow.split?.part ?? 1);
    let left = px / 2;
    const endsAt = flow.failures.flatMap((failure) => failure.endsAt);
    const failsHere = (l: Lane): boolean =>
      l.failing > 0 && (l.gate !== '' || endsAt.includes(l.key));
    return lanes
      .filter((lane) => !isOut || failsHere(lane) || !liesOnCard(lane.points))
      .sort((a, b) => height(a) - height(b))
      .map((lane, i) => {
        const share = lane.calls / total;
        const shift = left - (px * share) / 2;
        left -= px * share;
        const isCurved = segmentsOf(lane.points).some(({ w, h }) => w > 0 && h > 0);
        const way = isCurved ? lane.points : withoutJogs(lane.points);
        const whole = shifted(way, shift, isOut ? way.length - 2 : 0);
        const gate = this.#gate(lane, isOut ? 'ingress' : 'egress');
        const points = gate ? upToNearest(whole, gate) : whole;
        const ends = lane.failing > 0 && endsAt.includes(isOut ? lane.key : via);
        return {
          id: `${side} ${via} ${lane.key}`,
          points,
          wire: gate ? upToNearest(lane.points, gate) : lane.points,
          tip: isOut || gate ? 0 : TIP_PX[flow.split ? 'weight' : 'usual'],
          isPlugged: isOut && lane.failing === 0 && this.#endsAtSocket(lane),
          phase: (i + 0.5) / lanes.length,
          width: Math.max(STRAND_MIN_PX, px * share + 0.5),
          apart: (DROPS_APART_PX * this.#fullRate) / (flow.rate * share),
          failing: lane.failing,
          cross: gate ?? (ends ? beforeEnd(lane.points) : undefined),
        };
      });
  }

  /** A socket sticks out of its card; other ways end on an edge. */
  #endsAtSocket({ key, points }: Lane): boolean {
    const box = this.#places.box(this.#workloads.get(key) ?? '');
    const [x, y] = points.at(-1)!;
    return box !== undefined && box.x - x > SOCKET_OUT_PX && points.at(-2)![1] === y;
  }

  /** Returns the centre of the gate that drops a lane's calls. */
  #gate(lane: Lane, side: 'ingress' | 'egress'): Point | undefined {
    if (lane.gate !== side) return undefined;
    const box = this.#places.box(gateKey(this.#workloads.get(lane.key) ?? '', side));
    return box && [box.x + box.w / 2, box.y + box.h / 2];
  }
}

/** Returns the ribbons of all loads. */
export function strandsOf(
  flows: readonly Flow[],
  places: Places,
  facts: Pick<Application, 'namespaces'>,
): readonly Strand[] {
  const weaver = new Weaver(places, facts, flows);
  return flows.flatMap((f) => [...weaver.strands(f, 'callers'), ...weaver.strands(f, 'pods')]);
}
