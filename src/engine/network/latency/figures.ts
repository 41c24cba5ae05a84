import type { Dataplane } from '../../api/Dataplane.ts';

/** Quantiles of one measurement, µs. */
export interface MeasuredRow {
  readonly mode: 'iptables-legacy' | 'iptables-nft' | 'nftables' | 'userspace';
  readonly services: number;
  /** The requested Service: the last in the list, or another one each time. */
  readonly place: 'last' | 'random';
  /** `connect()`, or connecting and the first reply of one byte. */
  readonly until: 'connect' | 'reply';
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
}

type Cell = readonly [p50: number, p90: number, p99: number];

/** By number of Services: last connect, last reply, random connect, random reply. */
type Cells = Readonly<Record<number, readonly [Cell, Cell, Cell, Cell]>>;

/**
 * Our own measurement: 4,000 connections a cell over two veth pairs, client, server and proxy on
 * one CPU, Linux 6.18, iptables 1.8.9, nft 1.0.6. The userspace proxy is one in C of the same shape.
 */
const CELLS: Readonly<Record<MeasuredRow['mode'], Cells>> = {
  'iptables-legacy': {
    1: [
      [45, 59, 188],
      [88, 108, 366],
      [43, 58, 138],
      [87, 105, 320],
    ],
    10: [
      [40, 55, 102],
      [82, 102, 232],
      [41, 58, 136],
      [84, 104, 261],
    ],
    100: [
      [42, 57, 131],
      [85, 104, 271],
      [47, 61, 133],
      [89, 109, 288],
    ],
    1000: [
      [48, 66, 140],
      [90, 112, 244],
      [49, 65, 168],
      [90, 112, 379],
    ],
    5000: [
      [66, 88, 164],
      [100, 135, 293],
      [54, 80, 141],
      [91, 127, 223],
    ],
    10000: [
      [105, 132, 385],
      [149, 192, 618],
      [80, 138, 402],
      [124, 196, 674],
    ],
    20000: [
      [168, 220, 589],
      [214, 277, 687],
      [117, 223, 487],
      [162, 277, 610],
    ],
    30000: [
      [214, 273, 638],
      [251, 318, 686],
      [140, 287, 511],
      [181, 331, 568],
    ],
  },
  'iptables-nft': {
    1: [
      [48, 62, 147],
      [93, 112, 336],
      [48, 62, 187],
      [94, 111, 375],
    ],
    10: [
      [42, 60, 172],
      [85, 108, 311],
      [46, 63, 169],
      [88, 111, 349],
    ],
    100: [
      [45, 64, 176],
      [87, 113, 286],
      [48, 65, 131],
      [90, 112, 305],
    ],
    1000: [
      [66, 88, 212],
      [113, 138, 338],
      [58, 82, 177],
      [104, 132, 304],
    ],
    5000: [
      [134, 189, 292],
      [171, 236, 361],
      [97, 156, 250],
      [135, 202, 306],
    ],
    10000: [
      [284, 367, 734],
      [328, 422, 834],
      [164, 302, 583],
      [206, 351, 646],
    ],
    20000: [
      [562, 701, 1282],
      [610, 757, 1358],
      [314, 564, 1173],
      [359, 616, 1298],
    ],
    30000: [
      [712, 940, 1731],
      [754, 993, 1789],
      [386, 743, 1266],
      [426, 790, 1339],
    ],
  },
  nftables: {
    1: [
      [44, 58, 130],
      [86, 106, 340],
      [44, 59, 189],
      [87, 106, 352],
    ],
    10: [
      [41, 57, 115],
      [84, 102, 268],
      [44, 59, 170],
      [87, 105, 297],
    ],
    100: [
      [41, 58, 123],
      [82, 104, 270],
      [45, 62, 125],
      [87, 108, 282],
    ],
    1000: [
      [44, 61, 187],
      [87, 107, 328],
      [50, 65, 192],
      [91, 111, 306],
    ],
    5000: [
      [36, 54, 113],
      [71, 99, 181],
      [40, 57, 108],
      [71, 100, 172],
    ],
    10000: [
      [42, 60, 144],
      [85, 107, 245],
      [49, 65, 205],
      [91, 111, 357],
    ],
    20000: [
      [46, 64, 176],
      [89, 113, 300],
      [49, 68, 169],
      [91, 116, 280],
    ],
    30000: [
      [37, 56, 93],
      [71, 100, 170],
      [42, 61, 122],
      [76, 105, 193],
    ],
  },
  userspace: {
    1: [
      [28, 38, 171],
      [165, 206, 536],
      [27, 36, 151],
      [162, 205, 508],
    ],
    10: [
      [27, 37, 138],
      [155, 201, 483],
      [28, 41, 126],
      [158, 204, 461],
    ],
    100: [
      [27, 37, 159],
      [157, 199, 522],
      [30, 76, 134],
      [160, 199, 457],
    ],
    1000: [
      [35, 110, 177],
      [176, 217, 527],
      [36, 114, 157],
      [180, 221, 522],
    ],
    5000: [
      [54, 147, 217],
      [197, 257, 440],
      [44, 133, 227],
      [184, 252, 430],
    ],
    10000: [
      [89, 226, 436],
      [288, 364, 843],
      [82, 225, 472],
      [278, 402, 898],
    ],
    20000: [
      [183, 473, 1199],
      [482, 902, 1861],
      [192, 431, 908],
      [451, 772, 1319],
    ],
    30000: [
      [267, 796, 1987],
      [623, 1345, 2334],
      [262, 567, 1153],
      [505, 894, 1527],
    ],
  },
};

function rowsOf(mode: MeasuredRow['mode']): readonly MeasuredRow[] {
  return Object.entries(CELLS[mode]).flatMap(([n, cells]) =>
    cells.map(([p50, p90, p99], i): MeasuredRow => ({
      mode,
      services: Number(n),
      place: i < 2 ? 'last' : 'random',
      until: i % 2 === 0 ? 'connect' : 'reply',
      p50,
      p90,
      p99,
    })),
  );
}

/** All cells of our own measurement. */
export const MEASURED_ROWS: readonly MeasuredRow[] = [
  ...rowsOf('iptables-legacy'),
  ...rowsOf('iptables-nft'),
  ...rowsOf('nftables'),
  ...rowsOf('userspace'),
];

/** A published quantile of the first packet's round trip, µs. */
export interface Figure {
  readonly share: number;
  readonly us: number;
}

const SHARES = [0.01, 0.5, 0.9, 0.99] as const;
const NFTABLES = [10, 14, 22, 37];

/** KEP-3866, iptables-vs-nftables.svg: read off the chart, ± 4 µs. */
const CHART: Readonly<Record<number, readonly number[]>> = {
  5000: [18, 49, 120, 156],
  10_000: [11.5, 61, 187, 262],
  30_000: [41, 274, 491, 716],
};

/** The published quantiles for a mode and a number of Services; none where nothing was published. */
export function publishedFigures(mode: Dataplane, services: number): readonly Figure[] {
  const iptables = CHART[services];
  if (!iptables || (mode !== 'iptables' && mode !== 'nftables')) return [];
  const us = mode === 'iptables' ? iptables : NFTABLES;
  return SHARES.map((share, i) => ({ share, us: us[i]! }));
}

/** Returns our measurement of the first reply from a random Service, for the nearest number of Services. */
export function nearestReply(mode: MeasuredRow['mode'], services: number): MeasuredRow {
  const distance = (r: MeasuredRow): number => Math.abs(r.services - services);
  return MEASURED_ROWS.filter(
    (r) => r.mode === mode && r.place === 'random' && r.until === 'reply',
  ).reduce((best, r) => (distance(r) < distance(best) ? r : best));
}

/** The numbers of Services for which figures were published. */
export const PUBLISHED_COUNTS: readonly number[] = Object.keys(CHART).map(Number);

/**
 * The median handshake of ipvs as a multiple of that of nftables, by number of Services, as
 * The DevOps Daily measured it with kube-proxy 1.37. Nothing is known about other numbers.
 */
export const IPVS_RATIOS: ReadonlyMap<number, number> = new Map([
  [1000, 1.12],
  [5000, 1.14],
  [10_000, 1.52],
]);
