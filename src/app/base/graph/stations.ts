import type { Rect } from '../kit/geometry.ts';
import type { TankParts } from './divideTank.ts';
import { CELLS_H, divideSideways, divideTank, holdsFittings } from './divideTank.ts';
import { graded } from './graded.ts';
import type { Layout, MachineRect } from './layout.ts';
import { AGENTS_W, BRANCH_RISE, CNI_RISE } from './packing.ts';

/** A component's position in the picture. */
export interface Station extends Rect {
  /** `cp-1/etcd`, `client/kubectl` */
  readonly id: string;
  readonly machine: string;
  readonly binary: string;
  /** Where its line meets it. */
  readonly lineX: number;
}

/** The parts of a card, relative to its corner. */
export interface Interior extends TankParts {
  readonly head: Rect;
  /** By binary. */
  readonly stations: Readonly<Record<string, Rect>>;
}

/** Programs that are drawn at another one's station. */
const SHARED_STATIONS: Readonly<Record<string, string>> = {
  kernel: 'cni',
  'ebpf-agent': 'kube-proxy',
};

/** Distances of a narrow card's lines from its left edge. */
const SPINE_X = 12;
const SPINES: Readonly<Record<string, number>> = {
  etcd: 7,
  'kube-scheduler': 16,
  'kube-controller-manager': 16,
  'kube-apiserver': 28,
};
/** A lower worker has no figures beside its cells. */
const FIGURES_FROM_H = 86;
/** A control-plane card with this much water, as in a cluster without workers, is drawn like a worker. */
const TANK_FROM_H = 80;
/** The end of a worker's upper edge that stays free for its pencil. */
const PENCIL_W = 24;
/** Stacked tanks that are all this high have their water below their cells. */
const UPRIGHT_FROM_H = 100;

function around(x: number, y: number, w: number, h: number): Rect {
  return { x: Math.round(x - w / 2), y: Math.round(y - h / 2), w, h };
}

function guestTank(p: MachineRect, water: Rect): TankParts {
  if (water.h < TANK_FROM_H) return { water };
  return divideTank(p, water, p.brief ? CELLS_H.slim : CELLS_H.full);
}

function master(p: MachineRect, details: boolean): Interior {
  const size = graded(p.h - p.guests, [102, 160, 216]);
  const margin = graded(p.w, [170, 235])(6, 12);
  const [middle, w] = [p.w / 2, p.w - 2 * margin];
  const counters = details && !p.brief;
  const h = Math.max(size(20, 30, 36), counters ? 32 : 0);
  const half = Math.floor((w - graded(p.w, [170, 235])(8, 18)) / 2);
  const elected = around(0, p.guests + size(60, 92, 124), half, size(27, 36, 42));
  const head = around(middle, size(12, 17, 21), w, 22);
  const etcdW = counters ? Math.min(p.w - 36, 190) : Math.min(112, p.w - 64);
  return {
    head,
    ...guestTank(p, { x: margin, y: head.y + head.h + 2, w, h: Math.max(0, p.guests - 4) }),
    stations: {
      etcd: around(middle, p.guests + size(33, 50, 66), etcdW, h),
      'kube-scheduler': { ...elected, x: margin },
      'kube-controller-manager': { ...elected, x: p.w - margin - half },
      'kube-apiserver': around(
        middle,
        Math.min(p.guests + size(87, 136, 184), p.h - 5 - h / 2),
        w,
        h,
      ),
      kubelet: around(middle - 34, p.h + 3, 54, 16),
      'kube-proxy': around(middle + 44, p.h + 3, 74, 16),
      cni: { x: p.w - 4, y: p.h, w: 0, h: 0 },
    },
  };
}

function narrowMaster(p: MachineRect): Interior {
  const row = (y: number, h: number): Rect => ({ x: 4, y: p.guests + y, w: p.w - 8, h });
  return {
    head: { x: 7, y: 3, w: p.w - 14, h: 22 },
    ...guestTank(p, { x: 4, y: 26, w: p.w - 8, h: Math.max(0, p.guests - 2) }),
    stations: {
      etcd: { ...row(28, 20), w: 60 },
      'kube-scheduler': { ...row(52, 18), x: 8, w: p.w - 8 },
      'kube-controller-manager': { ...row(70, 18), x: 8, w: p.w - 8 },
      'kube-apiserver': row(94, 20),
      kubelet: around(p.w - 44, p.h + 1, 10, 10),
      'kube-proxy': around(p.w - 22, p.h + 1, 10, 10),
      cni: { x: p.w - 8, y: p.h, w: 0, h: 0 },
    },
  };
}

/** Divides a worker's body. The bar of its container runtime is left out where the rest needs the room. */
function workerTank(p: MachineRect, body: Rect, runtimeH: number) {
  const cellsH = CELLS_H[p.h < FIGURES_FROM_H ? 'bare' : p.brief ? 'slim' : 'full'];
  const above = { ...body, h: body.h - runtimeH - 3 };
  const hasRuntime = runtimeH > 0 && holdsFittings(p, above, cellsH);
  return {
    parts: divideTank(p, hasRuntime ? above : body, cellsH),
    runtime: hasRuntime && { containerd: { ...body, y: body.y + body.h - runtimeH, h: runtimeH } },
  };
}

function worker(p: MachineRect, { details, apiOnly }: Layout): Interior {
  const size = graded(p.h, [120, 231, 275]);
  const x = p.compact ? 6 : 10;
  const w = p.w - 2 * x;
  const hasCni = details && !apiOnly && !p.brief;
  const head = around(p.w / 2, size(21, 28, 34), w, 22);
  const y = head.y + head.h + size(0, 1, 4);
  const body = { x, y, w, h: p.h - y - (hasCni ? 10 : size(4, 7, 10)) };
  const { parts, runtime } = workerTank(p, body, apiOnly ? 0 : size(16, 20, 24));
  const portH = p.brief ? 20 : size(20, 24, 26);
  const [kubeletW, proxyW] = p.compact ? [56, 76] : [66, 92];
  const free = p.w - kubeletW - proxyW - 4;
  const portsX = free < PENCIL_W ? free / 2 : Math.min(free / 2, free - PENCIL_W);
  return {
    head,
    ...parts,
    stations: {
      kubelet: around(portsX + kubeletW / 2, 0, kubeletW, portH),
      'kube-proxy': around(portsX + kubeletW + 4 + proxyW / 2, 0, proxyW, portH),
      ...runtime,
      cni: around(p.w / 2, p.h, hasCni ? 124 : 0, hasCni ? 16 : 0),
    },
  };
}

/** A stacked tank has its agents as tabs on its upper edge. On tiles and bars they are dots. */
function packedStations(p: MachineRect, { packing, apiOnly }: Layout): Interior['stations'] {
  const cni = around(p.w, p.h - CNI_RISE, 0, 0);
  if (packing !== 'stack')
    return { kubelet: around(p.w - 42, -2, 8, 8), 'kube-proxy': around(p.w - 29, -2, 8, 8), cni };
  const tab = (x: number, w: number): Rect => ({ x: p.w - AGENTS_W + x, y: -16, w, h: 17 });
  return {
    kubelet: tab(0, 56),
    'kube-proxy': tab(59, 76),
    ...(!apiOnly && { containerd: tab(138, 58) }),
    cni,
  };
}

function packedWorker(p: MachineRect, l: Layout): Interior {
  const stations = packedStations(p, l);
  const isBar = l.packing === 'bars';
  if (
    isBar ||
    (l.packing === 'stack' &&
      l.rows.some((row) => row.dataY - row.apiY - BRANCH_RISE < UPRIGHT_FROM_H))
  ) {
    // A bar keeps the water for one Pod's chip.
    const head = { x: 5, y: 2, w: isBar ? p.w - 48 : Math.round(p.w * 0.41), h: 16 };
    return { head, stations, ...divideSideways(p, head, isBar) };
  }
  const head = { x: 5, y: 2, w: p.w - 10, h: 20 };
  return { head, stations, ...divideTank(p, { ...head, y: 22, h: p.h - 25 }, CELLS_H.slim) };
}

function tile(p: MachineRect): Interior {
  return {
    head: { x: 9, y: 5, w: p.w - 18, h: 22 },
    water: { x: 7, y: 28, w: p.w - 14, h: p.h - 38 },
    cells: { x: 8, y: p.h - 8, w: p.w - 16, h: 4 },
    stations: {
      kubelet: around(29, 0, 10, 10),
      'kube-proxy': around(p.w - 29, 0, 10, 10),
      cni: around(p.w / 2, p.h, 0, 0),
    },
  };
}

function divideCard(p: MachineRect, l: Layout): Interior {
  if (p.controlPlane) return p.narrow ? narrowMaster(p) : master(p, l.details && !l.apiOnly);
  if (l.level !== 'card') return tile(p);
  return l.packing ? packedWorker(p, l) : worker(p, l);
}

/** Every message on the map looks up its stations. */
const interiors = new WeakMap<MachineRect, Interior>();

/** Returns the parts of a machine's card, relative to its corner. */
export function interiorOf(p: MachineRect, l: Layout): Interior {
  if (!interiors.has(p)) interiors.set(p, divideCard(p, l));
  return interiors.get(p)!;
}

/**
 * Returns a machine's water in the diagram's pixels. For a control-plane card without water, it is
 * the area below the name.
 */
export function bodyOf(p: MachineRect, l: Layout): Rect {
  const { x, y, w, h } = interiorOf(p, l).water;
  return { x: p.x + x, y: p.y + y, w, h: h > 0 ? h : p.h - y - x };
}

/**
 * Returns whether a component is left out while it is well: an agent of a control-plane node, unless
 * Details are on or such nodes have Pods to show.
 */
export function isFolded(l: Layout, actor: string): boolean {
  if (l.details) return false;
  const s = stationOf(l, actor);
  const p = s && l.places.get(s.machine);
  if (!p?.controlPlane || p.guests > 0) return false;
  return s?.binary === 'kubelet' || s?.binary === 'kube-proxy';
}

/** Every station of a machine, in the diagram's pixels. */
export function stationsOf(p: MachineRect, l: Layout): readonly Station[] {
  return Object.entries(interiorOf(p, l).stations).map(([binary, b]) => ({
    id: `${p.name}/${binary}`,
    machine: p.name,
    binary,
    x: p.x + b.x,
    y: p.y + b.y,
    w: b.w,
    h: b.h,
    lineX:
      p.x + (p.narrow && b.x < SPINE_X ? (SPINES[binary] ?? SPINE_X) : Math.round(b.x + b.w / 2)),
  }));
}

/**
 * Finds a component's station. Packets go from kernel to kernel by their machines' CNI; a component
 * that has no station of its own uses its machine's kubelet; a client that is not drawn uses kubectl.
 */
export function stationOf(l: Layout, actor: string): Station | undefined {
  const slash = actor.indexOf('/');
  const machine = actor.slice(0, slash);
  const binary = actor.slice(slash + 1);
  const place = l.places.get(machine);
  if (!place) {
    const box = binary === 'browser' ? l.browser : l.kubectl;
    const lineX = box.x + (l.narrow ? box.w / 2 : box.w);
    return machine === 'client' ? { id: actor, machine, binary, ...box, lineX } : undefined;
  }
  const all = stationsOf(place, l);
  return (
    all.find((s) => s.binary === (SHARED_STATIONS[binary] ?? binary)) ??
    all.find((s) => s.binary === 'kubelet')
  );
}
