import type { Rect } from '../kit/geometry.ts';
import { isFolded, stationOf, stationsOf } from './stations.ts';
import { hasLowBand, type Layout } from './layout.ts';

/** Widths of the lines' names, enough for every language. */
const NAME_W = { raft: 38, api: 38, data: 92 } as const;
const DNS_WIDTH = 68;
/** Keeps CoreDNS clear of the last node's stop. */
const DNS_GAP = 14;

interface RaftPiece extends Readonly<Record<'x0' | 'x1' | 'y', number>> {
  /** The ids of its two members. */
  readonly ends: readonly string[];
}

/** Returns the pieces of the Raft line, each between two neighbouring members of etcd. */
export function raftPieces(l: Layout): readonly RaftPiece[] {
  const masters = [...l.places.values()].filter((p) => p.controlPlane);
  const members = masters.map((p) => stationOf(l, `${p.name}/etcd`)!);
  return members.slice(1).map((s, i) => {
    const left = members[i]!;
    return { x0: left.x + left.w, x1: s.x, y: s.y + s.h / 2, ends: [left.id, s.id] };
  });
}

/** Returns the first place on the Pod network from `from` on where a box covers no stop. */
function clearOfStops(l: Layout, from: number, width: number): number {
  const lowest = [...l.places.values()].filter((p) => p.row === l.rows.length - 1);
  let x = from;
  for (const p of lowest) {
    const stop = stationOf(l, `${p.name}/cni`)!.lineX;
    if (stop > x - 14 && stop < x + width + 14) x = stop + 16;
  }
  return x;
}

/** Returns where the Pod network's name starts: at the line's left end, or beyond a stop. */
function dataNameX(l: Layout): number {
  const { browser } = l;
  if (!l.details && !l.narrow) return browser.x;
  return Math.min(clearOfStops(l, browser.x + browser.w + 8, NAME_W.data), l.trunkX1 - NAME_W.data);
}

/** Returns the boxes of the lines' names. A single member of etcd has no Raft line. */
export function namePlates(l: Layout): { raft?: Rect; api: Rect; data: Rect } {
  const h = l.narrow ? 20 : 22;
  const plate = (kind: keyof typeof NAME_W, x: number, y: number): Rect => {
    return { x: Math.round(x), y: y - h / 2, w: NAME_W[kind], h };
  };
  const [raft] = raftPieces(l);
  return {
    ...(raft && { raft: plate('raft', (raft.x0 + raft.x1 - NAME_W.raft) / 2, raft.y) }),
    api: plate('api', l.trunkX1 - NAME_W.api, l.apiY),
    data: plate('data', dataNameX(l), l.dataY),
  };
}

/** Returns the box of CoreDNS beyond the right end of the Pod network, if there is room for it. If it `isDown`, it otherwise lies on the line. */
export function dnsPlate(
  l: Layout,
  isDown = false,
): (Rect & { readonly lineEnd: number }) | undefined {
  const isTight = l.narrow || l.packing;
  if (l.apiOnly || (isTight && !isDown)) return undefined;
  const { data } = namePlates(l);
  const last = [...l.places.values()].findLast((p) => p.row === l.rows.length - 1);
  if (!last) return undefined;
  const lineEnd = Math.max(data.x + data.w, stationOf(l, `${last.name}/cni`)!.lineX);
  const x = l.trunkX1 - DNS_WIDTH;
  if (x - lineEnd >= DNS_GAP) return { ...data, x, w: DNS_WIDTH, lineEnd };
  const onLine = lineEnd - DNS_GAP - DNS_WIDTH;
  return isDown ? { ...data, x: onLine, w: DNS_WIDTH, lineEnd: onLine } : undefined;
}

/** Returns the boxes with text that lie on the lines. Moving marks pass beneath them. */
export function labelBoxes(l: Layout): readonly Rect[] {
  const cards = [...l.places.values()].filter((p) => p.controlPlane || l.level === 'card');
  const stations = cards.flatMap((p) =>
    // The line of a narrow card runs beside the text of its stops.
    stationsOf(p, l).filter(
      (s) =>
        (!p.narrow || s.binary === 'etcd' || s.binary === 'kube-apiserver') && !isFolded(l, s.id),
    ),
  );
  return [...stations, l.kubectl, ...Object.values(namePlates(l))];
}

const SEND = { w: 128, h: 24 };

/** Returns the place of Send requests beside the name of the Pod network, if the line's left half has room for it. */
export function sendPlace(l: Layout): Rect | undefined {
  if (l.apiOnly || l.narrow || l.level !== 'card') return undefined;
  const { data } = namePlates(l);
  const from = data.x + data.w + 6;
  const x = l.packing ? from : clearOfStops(l, from, SEND.w);
  return x < l.width / 2 ? { x, y: l.dataY - SEND.h / 2, ...SEND } : undefined;
}

const ADD_NODE_H = 24;

/** Returns the place of the button that adds a node: at the foot of the workers' gutter, or after their title. A low band has none. */
export function addNodePlace(layout: Layout): Rect | undefined {
  const { x, y, h } = layout.bands.workers;
  if (layout.apiOnly || h === 0) return undefined;
  if (layout.narrow) return { x: 150, y, w: 96, h: ADD_NODE_H };
  if (hasLowBand(layout)) return undefined;
  return { x: x + layout.gutter / 6 - 11, y: y + h - ADD_NODE_H - 4, w: 92, h: ADD_NODE_H };
}
