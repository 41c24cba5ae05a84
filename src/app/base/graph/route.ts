import type { Point } from '../kit/geometry.ts';
import { distance, lineThrough } from '../kit/geometry.ts';
import type { Layout } from './layout.ts';
import type { LineKind } from './lines.ts';
import type { Station } from './stations.ts';
import { stationOf } from './stations.ts';

/** The path of a message over the lines of the picture. */
export interface Route {
  readonly kind: LineKind;
  readonly points: readonly Point[];
  /** How far each point is from the first. */
  readonly reached: readonly number[];
  readonly length: number;
}

/** Returns the route along some points. */
export function routeThrough(kind: LineKind, points: readonly Point[]): Route {
  let length = 0;
  const reached = points.map((point, i) => (length += distance(points[i - 1] ?? point, point)));
  return { kind, points, reached, length };
}

/**
 * Returns the path from a station to the API trunk: its own spur, then its branch and the riser.
 */
function toTrunk(l: Layout, s: Station): readonly Point[] {
  const place = l.places.get(s.machine);
  if (!place) return [[s.lineX, l.apiY]];
  const x = s.lineX;
  if (place.controlPlane) {
    return [
      [x, s.y + s.h],
      [x, l.apiY],
    ];
  }
  const y = l.rows[place.row]!.apiY;
  const start: readonly Point[] = [
    [x, s.y < y ? s.y + s.h : s.y],
    [x, y],
  ];
  if (y === l.apiY || !l.risers) return start;
  return [...start, [l.risers.api, y], [l.risers.api, l.apiY]];
}

/** Returns the path within a control-plane card, between kube-apiserver and a neighbour. */
function within(from: Station, to: Station): readonly Point[] {
  const upper = from.y < to.y ? from : to;
  const lower = upper === from ? to : from;
  const x = upper.lineX;
  const points: readonly Point[] = [
    [x, upper.y + upper.h],
    [x, lower.y],
  ];
  return upper === from ? points : points.toReversed();
}

function overTrunk(l: Layout, from: Station, to: Station): readonly Point[] {
  const up = toTrunk(l, from);
  const down = toTrunk(l, to).toReversed();
  return [...up, ...down];
}

function raftRoute(from: Station, to: Station): readonly Point[] {
  const y = from.y + from.h / 2;
  const [a, b] = from.x < to.x ? [from.x + from.w, to.x] : [from.x, to.x + to.w];
  return [
    [a, y],
    [b, y],
  ];
}

function dataEnd(l: Layout, s: Station): readonly Point[] {
  const place = l.places.get(s.machine);
  if (!place) return [[s.lineX, l.dataY]];
  const cni = stationOf(l, `${s.machine}/cni`)!;
  const y = place.row < 0 ? l.dataY : l.rows[place.row]!.dataY;
  const start: readonly Point[] = [
    [cni.lineX, cni.y + cni.h],
    [cni.lineX, y],
  ];
  if (!l.risers || y === l.dataY) return start;
  return [...start, [l.risers.data, y], [l.risers.data, l.dataY]];
}

/**
 * Returns the route between two components, or undefined when one of them is not drawn. Work within
 * one component (`from` = `to`), or with the container runtime, has a route of length 0 at its station.
 */
export function route(l: Layout, from: string, to: string, kind?: LineKind): Route | undefined {
  const a = stationOf(l, from);
  const b = stationOf(l, to);
  if (!a || !b) return undefined;
  if (kind === 'data')
    return routeThrough('data', [...dataEnd(l, a), ...dataEnd(l, b).toReversed()]);
  const local = a.id === b.id || a.binary === 'containerd' || b.binary === 'containerd';
  if (local) return routeThrough('api', [[b.x + b.w / 2, b.y + b.h / 2]]);
  if (a.binary === 'etcd' && b.binary === 'etcd') return routeThrough('raft', raftRoute(a, b));
  const inside = a.machine === b.machine && l.places.get(a.machine)?.controlPlane;
  const ported = [a, b].some((s) => s.binary === 'kubelet' || s.binary === 'kube-proxy');
  if (inside && !ported) return routeThrough('api', within(a, b));
  return routeThrough('api', overTrunk(l, a, b));
}

/** Returns the point at a share (0 … 1) of a route, and the direction there in radians. */
export function along(r: Route, share: number): readonly [x: number, y: number, angle: number] {
  const { points, reached, length } = r;
  const way = Math.min(Math.max(share, 0), 1) * length;
  let i = 1;
  while (i < points.length - 1 && reached[i]! < way) i++;
  const [x0, y0] = points[i - 1]!;
  const [x1, y1] = points[i] ?? points[0]!;
  const from = reached[i - 1]!;
  const d = (reached[i] ?? from) - from;
  const t = d === 0 ? 0 : (way - from) / d;
  return [x0 + (x1 - x0) * t, y0 + (y1 - y0) * t, Math.atan2(y1 - y0, x1 - x0)];
}

/** A route as an SVG path with the corners rounded as the lines are. */
export function routePathData({ points }: Route): string {
  return lineThrough(points, 10);
}
