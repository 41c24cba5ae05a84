import { namePlates, raftPieces } from './labels.ts';
import type { Layout, MachineRect } from './layout.ts';
import type { Station } from './stations.ts';
import { stationOf } from './stations.ts';

/** Which of the three networks a line belongs to. */
export type LineKind = 'api' | 'raft' | 'data';

/** One line of the picture, as an SVG path. */
export interface Line {
  readonly kind: LineKind;
  readonly weight: 'trunk' | 'spur';
  readonly d: string;
}

/** A stop: the ring where a spur meets a trunk. */
export interface Stop {
  readonly kind: LineKind;
  readonly x: number;
  readonly y: number;
}

/** What is drawn below the cards, what over them, and the stops. */
export interface Wires {
  readonly under: readonly Line[];
  readonly over: readonly Line[];
  readonly stops: readonly Stop[];
}

/** Whether a station has a line. */
export type Has = (actor: string) => boolean;

interface Drawing {
  readonly under: Line[];
  readonly over: Line[];
  readonly stops: Stop[];
}

/** Radius of the bend with which a spur leaves its trunk. */
const BEND = 16;
/** Half the height of a stop on a narrow card. */
const STOP_R = 5;

function stationAt(l: Layout, p: MachineRect, binary: string): Station {
  return stationOf(l, `${p.name}/${binary}`)!;
}

function spur(kind: LineKind, d: string): Line {
  return { kind, weight: 'spur', d };
}

/** Returns the path from a trunk at `y0` up or down to `y1`, with a soft bend from the left. */
function bent(x: number, y0: number, y1: number): string {
  const r = Math.min(BEND, Math.abs(y1 - y0) / 2);
  return `M${x - r} ${y0}q${r} 0 ${r} ${r * Math.sign(y1 - y0)}V${y1}`;
}

function dataSpur(p: MachineRect, l: Layout, has: Has, out: Drawing): void {
  if (!has(`${p.name}/cni`)) return;
  const y = l.rows[p.row]?.dataY ?? l.dataY;
  const x = stationAt(l, p, 'cni').lineX;
  const riser = l.packing && l.risers!.data;
  out.under.push(spur('data', riser ? `M${x} ${y}H${riser}` : `M${x} ${p.y + p.h - 8}V${y}`));
  out.stops.push({ kind: 'data', x: riser ?? x, y });
}

function masterWires(p: MachineRect, l: Layout, has: Has, out: Drawing): void {
  const api = stationAt(l, p, 'kube-apiserver');
  const etcd = stationAt(l, p, 'etcd');
  const elected = ['kube-scheduler', 'kube-controller-manager'].map((b) => stationAt(l, p, b));
  const x = api.lineX;
  const isDrawn = (s: Station): boolean => !l.apiOnly || has(s.id);
  const inner = [etcd, ...elected].filter(isDrawn).map((s, i, drawn) => {
    if (!p.narrow || s === etcd) return `M${s.lineX} ${s.y + s.h}V${api.y}`;
    const next = drawn[i + 1];
    return `M${s.lineX} ${s.y + s.h / 2 + STOP_R}V${next ? next.y + next.h / 2 - STOP_R : api.y}`;
  });
  if (has(api.id)) {
    out.over.push(spur('api', `${inner.join('')}M${x} ${api.y + api.h}V${l.apiY}`));
    out.stops.push({ kind: 'api', x, y: l.apiY });
  }
  for (const port of ['kubelet', 'kube-proxy'].map((b) => stationAt(l, p, b))) {
    if (has(port.id)) out.under.push(spur('api', bent(port.lineX, l.apiY, port.y + port.h)));
  }
  if (l.rows.length === 0) dataSpur(p, l, has, out);
}

function workerWires(p: MachineRect, l: Layout, has: Has, out: Drawing): void {
  if (!has(`${p.name}/kubelet`)) return;
  const row = l.rows[p.row]!;
  const ports = [stationAt(l, p, 'kubelet')];
  if (has(`${p.name}/kube-proxy`)) ports.push(stationAt(l, p, 'kube-proxy'));
  if (l.packing) {
    const x = l.risers!.api;
    const drops = ports.map((s) => `H${s.lineX}V${s.y}V${row.apiY}`);
    out.under.push(spur('api', `M${x} ${row.apiY}${drops.join('')}`));
    out.stops.push({ kind: 'api', x, y: row.apiY });
  } else {
    out.under.push(spur('api', ports.map((s) => bent(s.lineX, row.apiY, s.y)).join('')));
  }
  dataSpur(p, l, has, out);
}

function trunks(l: Layout, stops: readonly Stop[]): Line[] {
  const { risers, rows, browser } = l;
  const along = (kind: LineKind, y: number): number[] =>
    stops.filter((s) => s.kind === kind && s.y === y).map((s) => s.x);
  const ends = along('data', l.dataY);
  const name = namePlates(l).data;
  const client = l.details ? [browser.x + browser.w / 2] : [];
  const xs = [...ends, ...client, name.x + name.w / 2, ...(risers ? [risers.data] : [])];
  const paths = {
    api: [`M${l.trunkX0} ${l.apiY}H${l.trunkX1 - 20}`],
    data: [`M${Math.min(...xs)} ${l.dataY}H${Math.max(...xs)}`],
  };
  if (risers && l.packing) {
    paths.api.push(`M${risers.api} ${l.apiY}V${rows.at(-1)!.apiY}`);
    paths.data.push(`M${risers.data} ${rows[0]!.dataY}V${l.dataY}`);
  }
  for (const [i, row] of rows.entries()) {
    if (!risers || l.packing) break;
    const last = [...l.places.values()].findLast((p) => p.row === i)!;
    const port = stationAt(l, last, 'kube-proxy').lineX - BEND / 2;
    if (i > 0) paths.api.push(`M${risers.api} ${l.apiY}V${row.apiY - 8}q0 8 8 8H${port}`);
    if (row.dataY === l.dataY) continue;
    const x1 = Math.max(risers.data + 8, ...along('data', row.dataY));
    paths.data.push(`M${x1} ${row.dataY}H${risers.data + 8}q-8 0 -8 8V${l.dataY}`);
  }
  return (['api', 'data'] as const).flatMap((kind) =>
    paths[kind].map((d): Line => ({ kind, weight: 'trunk', d })),
  );
}

/** Returns all lines of the picture. Each represents a Link. */
export function wires(l: Layout, has: Has): Wires {
  const over = raftPieces(l)
    .filter(({ ends }) => ends.every(has))
    .map(({ x0, x1, y }): Line => {
      return { kind: 'raft', weight: 'trunk', d: `M${x0} ${y}H${x1}` };
    });
  const out: Drawing = { under: [], over, stops: [] };
  for (const p of l.places.values()) {
    if (p.controlPlane) masterWires(p, l, has, out);
    else workerWires(p, l, has, out);
  }
  const stops = new Map(out.stops.map((s) => [`${s.x} ${s.y}`, s]));
  const drawn = <T extends Line | Stop>(all: readonly T[]): readonly T[] =>
    l.apiOnly ? all.filter(({ kind }) => kind === 'api') : all;
  const under = [...out.under, ...trunks(l, out.stops)];
  return { under: drawn(under), over: drawn(over), stops: drawn([...stops.values()]) };
}
