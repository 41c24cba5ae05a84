import type { InsideContainer, InsideVolume } from '../../../../protocol/podInside.ts';
import { clamp } from '../../../base/kit/geometry.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';

/** Measures in px. The room beside the containers, and between them: */
export const PADDING = 24;
export const GAP = 32;
const CONTAINER_MIN = 220;
/** A probe's name, action and results need one line. */
const PROBED_MIN = 290;
/** A container grows to this width, or further until the Pod has this share of the room. */
const CONTAINER_USUAL = 560;
const SHARE_MIN = 0.75;
const VOLUME_MIN = 420;
const VOLUME_GAP = 16;
/** A volume reaches this far beyond its outermost tether. */
const MARGIN = 28;
const CHARACTER = 6.4;
/** With more tethers that pass behind other volumes, a list is easier to read. */
const COVERED_MAX = 1;
export const PATH_MAX = 26;

/** A horizontal place, from the Pod's left edge. */
interface Span {
  readonly x: number;
  readonly w: number;
}

interface Tether {
  readonly x: number;
  readonly path: string;
  readonly volume: string;
}

/** The Pod drawn with its containers in one row and a tether for each mount. */
export interface Wiring {
  readonly width: number;
  readonly containers: readonly number[];
  readonly tethers: readonly Tether[];
  /** By volume. Rows count from 0; the first `innerRows` are inside the Pod. */
  readonly boxes: ReadonlyMap<string, Span & { readonly row: number }>;
  readonly innerRows: number;
  readonly rows: number;
}

type Lane = Omit<Tether, 'x'>;
type Box = Span & { readonly row: number };

const laneWidth = ({ path }: Lane): number => Math.min(path.length, PATH_MAX) * CHARACTER + 24;

/** Orders a container's mounts so that shared volumes face their other users, and deep ones lie outside. */
function lanesOf(at: number, names: readonly string[], volumes: readonly InsideVolume[]): Lane[] {
  const ranked = volumes.flatMap((v) => {
    const users = v.mounts.map((m) => names.indexOf(m.container));
    const before = at - Math.min(...users);
    const after = Math.max(...users) - at;
    const depth = Number(v.outlivesPod) * names.length + before + after;
    const far = 4 * names.length;
    const alone = (at === 0 ? -1 : 1) * Number(v.outlivesPod);
    const rank = before > 0 ? depth - far : after > 0 ? far - depth : alone;
    const own = v.mounts.filter((m) => m.container === names[at]);
    return own.map(({ path }) => ({ path, volume: v.name, rank }));
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ path, volume }) => ({ path, volume }));
}

/** Returns the place around a volume's tethers that covers the fewest tethers which lead further down. */
function spanOf(own: readonly number[], others: readonly number[], room: Span) {
  const left = own.length > 0 ? Math.min(...own) - MARGIN : room.x;
  const right = own.length > 0 ? Math.max(...own) + MARGIN : room.x;
  const w = Math.min(room.w, Math.max(VOLUME_MIN, right - left));
  const starts = [(left + right - w) / 2, left, right - w];
  return starts
    .map((start) => {
      const x = Math.max(room.x, Math.min(start, room.x + room.w - w));
      const covered = others.filter((at) => at > x - 8 && at < x + w + 8).length;
      return { x, w, covered };
    })
    .reduce((best, next) => (next.covered < best.covered ? next : best));
}

/** Adds volumes to `boxes`, each below those that it overlaps. Returns the first free row. */
function stack(
  volumes: readonly InsideVolume[],
  tethers: readonly Tether[],
  boxes: Map<string, Box>,
  room: Span & { readonly row: number },
): number {
  let end = room.row;
  for (let left = volumes; left.length > 0;) {
    const open = tethers.filter((t) => !boxes.has(t.volume));
    const xs = (test: (t: Tether) => boolean): number[] => open.filter(test).map((t) => t.x);
    const { name, x, w } = left
      .map((v) => ({
        name: v.name,
        ...spanOf(
          xs((t) => t.volume === v.name),
          xs((t) => t.volume !== v.name),
          room,
        ),
      }))
      .reduce((best, next) => (next.covered < best.covered ? next : best));
    const above = [...boxes.values()].filter(
      (b) => b.x < x + w + VOLUME_GAP && x < b.x + b.w + VOLUME_GAP,
    );
    const row = Math.max(room.row, ...above.map((b) => b.row + 1));
    boxes.set(name, { x, w, row });
    end = Math.max(end, row + 1);
    left = left.filter((v) => v.name !== name);
  }
  return end;
}

/** Lays out a Pod in a width. Returns undefined if its containers do not fit in one row, or its tethers are tangled. */
export function wire(
  containers: readonly Pick<InsideContainer, 'name' | 'probes'>[],
  volumes: readonly InsideVolume[],
  available: number,
): Wiring | undefined {
  const names = containers.map((c) => c.name);
  const lanes = names.map((_, i) => lanesOf(i, names, volumes));
  const least = containers.map((c, i) =>
    Math.max(c.probes.length > 0 ? PROBED_MIN : CONTAINER_MIN, sumOf(lanes[i]!.map(laneWidth))),
  );
  const around = 2 * PADDING + GAP * (names.length - 1);
  const spare = available - around - sumOf(least);
  if (spare < 0 || available < VOLUME_MIN + 2 * PADDING) return undefined;
  const most = Math.max(CONTAINER_USUAL, (SHARE_MIN * available - around) / names.length);
  const widths = least.map((w) => Math.floor(clamp(w + spare / names.length, w, most)));
  const width = around + sumOf(widths);
  const tethers = lanes.flatMap((own, i) => {
    const start = PADDING + sumOf(widths.slice(0, i)) + GAP * i;
    const sizes = own.map(laneWidth);
    const scale = widths[i]! / sumOf(sizes);
    return own.map((lane, k) => ({
      ...lane,
      x: Math.round(start + (sumOf(sizes.slice(0, k)) + sizes[k]! / 2) * scale),
    }));
  });
  const boxes = new Map<string, Box>();
  const inner = volumes.filter((v) => !v.outlivesPod);
  const outer = volumes.filter((v) => v.outlivesPod);
  const innerRows = stack(inner, tethers, boxes, { x: PADDING, w: width - 2 * PADDING, row: 0 });
  const rows = stack(outer, tethers, boxes, { x: 0, w: width, row: innerRows });
  const isCovered = (t: Tether): boolean =>
    [...boxes.values()].some(
      (b) => b.row < boxes.get(t.volume)!.row && t.x > b.x && t.x < b.x + b.w,
    );
  if (tethers.filter(isCovered).length > COVERED_MAX) return undefined;
  return { width, containers: widths, tethers, boxes, innerRows, rows };
}
