import { binaryOf, machineOf } from '../../../../base/story/actors.ts';

/** A rectangle in the map's units, which are px of a slide at 1280 × 720. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/** A program on a machine. Its line leaves it at `spur`. */
export interface Station extends Box {
  readonly id: string;
  readonly binary: string;
  readonly spur: number;
  /** Its card is wide enough for a longer label. */
  readonly hasRoom: boolean;
}

/** A machine. A worker's Pods are in `water`. */
export interface Card extends Box {
  readonly name: string;
  readonly label: readonly [x: number, y: number];
  readonly stations: readonly Station[];
  readonly water?: Box;
}

/** The positions of a lecture's map. */
export interface MapGeometry {
  readonly width: number;
  readonly controlPlane: readonly Card[];
  readonly workers: readonly Card[];
}

export const MAP_HEIGHT = 452;
export const API_Y = 204;
export const NETWORK_Y = 428;
export const BANDS = { controlPlane: { y: 0, h: 182 }, workers: { y: 226, h: 226 } };

const PAD = 12;
const GAP = 10;
/** A card has room for all programs at its greatest width, and for the main ones at its least. */
const CARD = { least: 224, most: 380 };
const PILL_H = 34;

/** A station's left edge in its card, its width, the height of its middle, and its line. */
type Spot = readonly [x: number, w: number, y: number, spur: number];
type Spots = Readonly<Record<string, Spot>>;

function controlSpots(isWide: boolean, [etcd, api]: readonly [number, number]): Spots {
  const scheduler: Spot = [8, 134, 150, 75];
  if (!isWide)
    return {
      etcd: [124, 92, etcd, 170],
      'kube-apiserver': [60, 158, api, 170],
      'kube-scheduler': scheduler,
    };
  return {
    etcd: [104, 96, etcd, 152],
    'kube-apiserver': [66, 172, api, 152],
    'kube-scheduler': scheduler,
    'kube-controller-manager': [160, 214, 150, 267],
    coredns: [252, 120, api, 312],
  };
}

function workerSpots(isWide: boolean): Spots {
  if (!isWide) return { kubelet: [124, 92, 290, 170] };
  return {
    kubelet: [106, 92, 290, 152],
    'kube-proxy': [236, 132, 290, 302],
    containerd: [88, 128, 338, 152],
  };
}

function stationsOf(name: string, left: number, spots: Spots, parts: ReadonlySet<string>) {
  return Object.entries(spots).flatMap(([binary, [x, w, y, spur]]): readonly Station[] => {
    const box = { x: left + x, y: y - PILL_H / 2, w, h: PILL_H };
    return parts.has(binary)
      ? [
          {
            ...box,
            id: `${name}/${binary}`,
            binary,
            spur: left + spur,
            hasRoom: 'coredns' in spots,
          },
        ]
      : [];
  });
}

/** Lays out the machines with the named parts. The map is wider than `room` if they do not fit. */
export function mapGeometry(
  machines: { readonly controlPlane: readonly string[]; readonly workers: readonly string[] },
  parts: ReadonlySet<string>,
  room: number,
): MapGeometry {
  const columns = Math.max(machines.controlPlane.length, machines.workers.length);
  const fitting = (room - 2 * PAD + GAP) / columns - GAP;
  const w = Math.max(CARD.least, Math.min(CARD.most, fitting));
  const width = Math.max(room, columns * (w + GAP) - GAP + 2 * PAD);
  const isWide = w === CARD.most;
  const hasThirdRow = parts.has('kube-scheduler') || parts.has('kube-controller-manager');
  const rows = hasThirdRow ? ([63, 106] as const) : ([76, 136] as const);
  const leftOf = (i: number, all: readonly string[]): number =>
    (width - all.length * (w + GAP) + GAP) / 2 + i * (w + GAP);
  return {
    width,
    controlPlane: machines.controlPlane.map((name, i, all) => {
      const x = leftOf(i, all);
      const stations = stationsOf(name, x, controlSpots(isWide, rows), parts);
      return { name, x, y: 40, w, h: 134, label: [x + 10, rows[1]], stations };
    }),
    workers: machines.workers.map((name, i, all) => {
      const x = leftOf(i, all);
      const stations = stationsOf(name, x, workerSpots(isWide), parts);
      const water = { x: x + 8, y: 318, w: w - 16, h: parts.has('cni') ? 94 : 118 };
      return { name, x, y: 266, w, h: 178, label: [x + 10, 290], stations, water };
    }),
  };
}

export const middleOf = (box: Box): number => box.y + box.h / 2;

/** Returns the SVG path between two processes; '' if one of them is not drawn. */
export function routeBetween(g: MapGeometry, from: string, to: string): string {
  const stations = [...g.controlPlane, ...g.workers].flatMap((card) => card.stations);
  const [a, b] = [from, to].map((actor) => {
    if (machineOf(actor) === 'client') return { x: 0, y: API_Y };
    const station = stations.find((s) => s.id === actor);
    return station && { x: station.spur, y: middleOf(station) };
  });
  if (!a || !b || from === to) return '';
  const isDirect = a.x === b.x || (binaryOf(from) === 'etcd' && binaryOf(to) === 'etcd');
  return isDirect ? `M${a.x} ${a.y}L${b.x} ${b.y}` : `M${a.x} ${a.y}V${API_Y}H${b.x}V${b.y}`;
}
