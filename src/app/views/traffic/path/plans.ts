import type { Point } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import type { Plan } from './Plan.ts';

/** In ebpf, the title of the backend map needs the room above the die. */
const everyMode = (at: Point, ebpf: Point) => ({ iptables: at, ipvs: at, nftables: at, ebpf });

const LARGE: Plan = {
  width: 956,
  height: 528,
  upright: false,
  large: true,
  type: { title: 20, name: 18, text: 16, note: 14 },
  packet: 36,
  spine: 128,
  border: 160,
  lane: 214,
  client: rectAt(72, 44, 256, 80),
  plate: rectAt(72, 188, 232, 52),
  conntrack: { named: rectAt(322, 198, 98, 32), withEntry: rectAt(408, 190, 246, 48) },
  writer: rectAt(346, 44, 160, 60),
  writes: [384, 288],
  findTitle: [152, 270],
  pickTitle: everyMode([448, 270], [340, 506]),
  lookup: [48, 428],
  ladder: { first: rectAt(152, 291, 250, 28), step: 34, rungs: 6, thin: 17 },
  fromRung: (y, across) => [
    [426, y],
    [426, across],
  ],
  map: rectAt(176, 306, 246, 172),
  fromMap: [],
  dial: { hub: [330, 392], radius: 102, degrees: [-43.3, 0, 43.3], contact: 17 },
  arch: { box: rectAt(384, 28, 264, 106), up: 440, down: 590, turn: [614, 96], radius: 16 },
  connections: [
    [440, 256],
    [590, 256],
  ],
  dialFlag: 150,
  fromProxy: (across) => [[590, across]],
  dice: 472,
  die: 42,
  crossing: [536, 576],
  gate: [610, [610, 502]],
  gates: [
    [598, [580, 502]],
    [626, [646, 502]],
  ],
  translated: 654,
  bends: [668, 690, 679],
  kernel: 708,
  exits: [322, 392, 462],
  cards: [84, 288, 462],
  card: 772,
  others: 732,
  cardSize: [172, 94],
  margins: [92, 65],
};

/** The large picture in the shape of a slide. Its width goes to larger type. */
const SLIDE: Plan = {
  ...LARGE,
  width: 1260,
  type: { title: 24, name: 22, text: 20, note: 17 },
  spine: 160,
  client: rectAt(110, 40, 300, 86),
  plate: rectAt(80, 188, 316, 58),
  conntrack: { named: rectAt(410, 198, 116, 32), withEntry: rectAt(540, 186, 320, 56) },
  writer: rectAt(440, 44, 200, 64),
  writes: [500, 288],
  findTitle: [186, 270],
  pickTitle: everyMode([590, 270], [450, 507]),
  ladder: { ...LARGE.ladder, first: rectAt(186, 291, 340, 28) },
  fromRung: (y, across) => [
    [556, y],
    [556, across],
  ],
  map: rectAt(210, 306, 330, 172),
  dial: { ...LARGE.dial, hub: [440, 392] },
  arch: { box: rectAt(480, 28, 340, 106), up: 546, down: 750, turn: [784, 96], radius: 17 },
  connections: [
    [546, 268],
    [750, 268],
  ],
  fromProxy: (across) => [[750, across]],
  dice: 620,
  crossing: [704, 750],
  gate: [796, [796, 504]],
  gates: [
    [782, [756, 504]],
    [812, [838, 504]],
  ],
  translated: 846,
  bends: [878, 904, 891],
  kernel: 928,
  card: 1010,
  others: 956,
  cardSize: [236, 94],
};

const WIDE: Plan = {
  width: 646,
  height: 360,
  upright: false,
  large: false,
  type: { title: 16, name: 16, text: 14, note: 13 },
  packet: 28,
  spine: 40,
  border: 112,
  lane: 153,
  client: rectAt(12, 32, 150, 52),
  plate: rectAt(12, 134, 200, 40),
  conntrack: LARGE.conntrack,
  writer: rectAt(180, 32, 124, 52),
  writes: [236, 190],
  findTitle: [62, 188],
  pickTitle: everyMode([306, 172], [206, 344]),
  lookup: [20, 296],
  ladder: { first: rectAt(62, 204, 210, 27), step: 33, rungs: 4, thin: 9 },
  fromRung: (y, across) => [
    [290, y],
    [290, across],
  ],
  map: rectAt(72, 201, 222, 126),
  fromMap: [],
  dial: { hub: [212, 264], radius: 75, degrees: [-43.9, 0, 43.9], contact: 14 },
  arch: { box: rectAt(196, 18, 238, 74), up: 270, down: 390, turn: [410, 50], radius: 13 },
  connections: [
    [270, 146],
    [390, 146],
  ],
  dialFlag: 142,
  fromProxy: (across) => [[390, across]],
  dice: 328,
  die: 34,
  crossing: [378, 400],
  gate: [420, [420, 346]],
  gates: [
    [410, [394, 346]],
    [432, [446, 346]],
  ],
  translated: 448,
  bends: [454, 470, 462],
  kernel: 482,
  exits: [212, 264, 316],
  cards: [58, 194, 316],
  card: 526,
  others: 496,
  cardSize: [110, 60],
  margins: [62, 43],
};

const UPRIGHT: Plan = {
  ...WIDE,
  width: 334,
  height: 560,
  upright: true,
  spine: 30,
  client: rectAt(12, 32, 130, 52),
  plate: rectAt(12, 134, 192, 40),
  writer: rectAt(198, 32, 124, 52),
  writes: [226, 198],
  findTitle: [52, 188],
  pickTitle: { iptables: [222, 333], ipvs: [250, 264], nftables: [14, 342], ebpf: [14, 342] },
  lookup: [12, 296],
  ladder: { first: rectAt(52, 204, 240, 27), step: 33, rungs: 3, thin: 5 },
  fromRung: (y, across) => [
    [312, y],
    [312, 320],
    [across, 320],
  ],
  map: rectAt(64, 201, 236, 118),
  fromMap: [
    [322, 260],
    [322, 336],
    [167, 336],
  ],
  dial: { hub: [167, 270], radius: 76, degrees: [138, 90, 42], contact: 14 },
  arch: { box: rectAt(150, 14, 174, 78), up: 222, down: 306, turn: [304, 66], radius: 12 },
  connections: [
    [246, 226],
    [274, 340],
  ],
  fromProxy: (across) => [
    [306, 384],
    [across, 384],
  ],
  dialFlag: 396,
  dice: 360,
  crossing: [382, 402],
  gate: [416, [110, 416]],
  gates: [
    [416, [110, 416]],
    [416, [224, 416]],
  ],
  translated: 436,
  bends: [436, 436, 436],
  kernel: 442,
  exits: [54, 167, 280],
  cards: [54, 167, 280],
  card: 474,
  others: 450,
  cardSize: [58, 94],
  margins: [53, 53],
};

const LOW_CONNTRACK = rectAt(314, 124, 138, 30);

/** The upright picture as a square. */
const LOW: Plan = {
  ...UPRIGHT,
  width: 470,
  height: 486,
  type: { title: 16, name: 16, text: 15, note: 15 },
  border: 100,
  lane: 143,
  client: rectAt(12, 27, 170, 50),
  plate: rectAt(12, 123, 220, 41),
  conntrack: { named: LOW_CONNTRACK, withEntry: LOW_CONNTRACK },
  writer: rectAt(270, 27, 140, 50),
  writes: [290, 180],
  findTitle: [52, 175],
  pickTitle: { iptables: [342, 298], ipvs: [320, 250], nftables: [70, 303], ebpf: [70, 303] },
  lookup: [40, 280],
  ladder: { first: rectAt(52, 186, 270, 25), step: 29, rungs: 3, thin: 4 },
  fromRung: (y, across) => [
    [334, y],
    [334, 291],
    [across, 291],
  ],
  map: rectAt(64, 186, 280, 92),
  fromMap: [
    [372, 232],
    [372, 293],
    [235, 293],
  ],
  dial: { ...UPRIGHT.dial, hub: [235, 250], radius: 70 },
  arch: { box: rectAt(230, 12, 228, 68), up: 300, down: 430, turn: [436, 61], radius: 12 },
  connections: [
    [300, 190],
    [400, 270],
  ],
  fromProxy: (across) => [
    [430, 330],
    [across, 330],
  ],
  dialFlag: 342,
  dice: 317,
  die: 30,
  crossing: [336, 348],
  gate: [360, [156, 360]],
  gates: [
    [360, [156, 360]],
    [360, [314, 360]],
  ],
  translated: 374,
  bends: [378, 378, 378],
  kernel: 384,
  exits: [78, 235, 392],
  cards: [78, 235, 392],
  card: 404,
  others: 390,
  cardSize: [54, 138],
  margins: [76, 76],
};

/** The sizes of the picture: for a window, a slide, a blog's column, a phone, and above a phone's article. */
export const PLANS = {
  large: LARGE,
  slide: SLIDE,
  wide: WIDE,
  upright: UPRIGHT,
  low: LOW,
} as const;

export type PathSize = keyof typeof PLANS;

/** Labels have room to grow to this size when the picture is scaled down. */
export const LEAST_TYPE_MAX = 15.5;

const layoutOf = (size: PathSize, smallestText: number) => ({
  size,
  width: PLANS[size].width,
  height: PLANS[size].height,
  smallestText,
});

/** The layouts that each size may use. A slide's picture gives way to the smaller ones. */
export const LAYOUTS = {
  large: [layoutOf('large', 16)],
  slide: [layoutOf('slide', 22.3), layoutOf('wide', 14.5), layoutOf('upright', 14.5)],
  wide: [layoutOf('wide', 14.5)],
  upright: [layoutOf('upright', 14.5)],
  low: [layoutOf('low', LEAST_TYPE_MAX)],
};
