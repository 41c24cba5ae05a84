import type { Rect } from '../kit/geometry.ts';
import type { Layout } from './layout.ts';
import { stationOf } from './stations.ts';

/** The Pods without a node, which wait on the API line after kubectl. */
export interface Queue extends Rect {
  /** How many are drawn, and the width of each. */
  readonly shown: number;
  readonly podWidth: number;
  /** The distance between two of them. */
  readonly gap: number;
}

const GAP = 6;
const POD_W = { most: 184, least: 150, narrow: 112 };
/** What stays free on either side of a stop. */
const STOP_W = 14;
/** Width of the count of those that are not drawn. */
const MORE_W = 44;
/** Width of the line's name, at its right end. */
const NAME_W = 40;
/** What stays free at the right end, for a hop's flag and the line's name. */
const FREE_W = 170;

/** Returns where the Pods begin, their width and gap: between the line's stops, if they fit there. */
function slotsOf(l: Layout, count: number): Pick<Queue, 'x' | 'podWidth' | 'gap'> {
  const x = l.kubectl.x + l.kubectl.w + (l.narrow ? GAP : 2 * GAP);
  if (l.narrow) return { x, podWidth: POD_W.narrow, gap: GAP };
  const [first = 0, second = first] = [...l.places.values()]
    .filter((p) => p.controlPlane)
    .map((p) => stationOf(l, `${p.name}/kube-apiserver`)!.lineX);
  const podWidth = Math.min(POD_W.most, second - first - 2 * STOP_W);
  if (count === 0 || podWidth < POD_W.least) return { x, podWidth: POD_W.most, gap: GAP };
  return { x: first + STOP_W, podWidth, gap: second - first - podWidth };
}

/** Returns the longest stretch of the line that no machine's wire meets. A Pod on such a wire would seem to be that node's. */
function freeStretch(l: Layout, from: number): { readonly x: number; readonly w: number } {
  const wires = [...l.places.values()].flatMap((p) =>
    ['kubelet', 'kube-apiserver'].flatMap(
      (binary) => stationOf(l, `${p.name}/${binary}`)?.lineX ?? [],
    ),
  );
  const stops = [from - STOP_W, ...wires.filter((x) => x > from), l.trunkX1 - MORE_W].sort(
    (a, b) => a - b,
  );
  return stops
    .slice(1)
    .map((end, i) => ({ x: stops[i]! + STOP_W, w: end - stops[i]! - 3 * STOP_W }))
    .reduce((a, b) => (b.w > a.w ? b : a));
}

/** Returns the slots with their number. A real cluster's Pods wait for long, so they keep off the wires. */
function roomOf(l: Layout, count: number) {
  const { x, podWidth, gap } = slotsOf(l, count);
  const free =
    l.apiOnly && !l.narrow && count > 0
      ? freeStretch(l, l.kubectl.x + l.kubectl.w + 2 * GAP)
      : undefined;
  if (free && free.w >= POD_W.narrow) {
    const own = Math.min(POD_W.most, free.w);
    return { x: free.x, podWidth: own, gap: GAP, fit: Math.floor((free.w - MORE_W) / (own + GAP)) };
  }
  const fit = Math.floor((l.trunkX1 - FREE_W - MORE_W - x + gap - GAP) / (podWidth + gap));
  // One Pod is always drawn, so on a short line it gives way to the count and the name.
  const left = l.trunkX1 - NAME_W - (count > 1 ? MORE_W : 0) - GAP - x;
  return { x, podWidth: Math.min(podWidth, Math.max(POD_W.narrow, left)), gap, fit };
}

/** Returns the place of `count` waiting Pods. It has no width when there are none. */
export function queueOf(l: Layout, count: number): Queue {
  const { x, podWidth, gap, fit } = roomOf(l, count);
  const shown = Math.min(count, Math.max(1, Math.min(fit, 3)));
  const between = l.bands.workers.y - l.bands.controlPlane.y - l.bands.controlPlane.h;
  const h = between >= 56 ? 46 : 26;
  const pods = shown === 0 ? 0 : shown * (podWidth + gap) - gap + GAP;
  const w = pods + (count > shown ? MORE_W : 0);
  return { x, y: l.apiY - h / 2, w, h, shown, podWidth, gap };
}
