import {
  boundsOf,
  clamp,
  overlaps,
  type Point,
  type Rect,
  rectAt,
  type Size,
} from '../../../base/kit/geometry.ts';
import { segmentsOf } from '../../../base/kit/polyline.ts';

/** A callout that is to be placed. */
export interface Wish {
  /** The things that show the fault, the preferred one first. */
  readonly anchors: readonly Rect[];
  /** For anchors inside a card: the parts of that card, which the pointer must not cross. */
  readonly neighbors?: readonly Rect[] | undefined;
  /** The sizes of its forms, the preferred one first. */
  readonly sizes: readonly Size[];
  /** Without free room it may cover the drawing. */
  readonly insists: boolean;
}

export interface Spot {
  readonly box: Rect;
  /** An index of `sizes`. */
  readonly form: number;
  /** The corners of its pointer, from its own edge to the anchor's. */
  readonly line: readonly Point[];
  readonly covers: boolean;
}

/** The room around a callout and beside its line, and the distance between the lines that are tried, px. */
const GAP = 10;
const CLEARANCE = 4;
const STEP = 12;
/** A line keeps this far from corners, which are round. */
const CORNER = 20;
/** A bent line leaves its callout at least this far from a corner. */
const BEAK = 16;
/** Costs in px of a line's length: each later form and anchor, a bend, and each wire that the line crosses. */
const COST = { form: 12, anchor: 60, bend: 40, crossing: 60 };

/** A long line is worse than an octagon. */
const COST_MAX = 280;

/** Returns places along an edge, clear of its corners, from its middle outwards. */
function along(start: number, length: number, inset: number): number[] {
  const steps = Math.max(0, Math.floor((length / 2 - inset) / STEP));
  const offsets = Array.from({ length: steps }, (_, i) => [-(i + 1) * STEP, (i + 1) * STEP]);
  return [0, ...offsets.flat()].map((offset) => Math.round(start + length / 2 + offset));
}

const turned = ({ x, y, w, h }: Rect): Rect => ({ x: y, y: x, w: h, h: w });

/** Returns the lines that end on the anchor's upper or lower edge: straight ones, or with one bend. */
function verticalLines(box: Rect, anchor: Rect): Point[][] {
  const isAbove = box.y + box.h / 2 < anchor.y;
  const [edge, end] = isAbove ? [box.y + box.h, anchor.y] : [box.y, anchor.y + anchor.h];
  const y = isAbove ? Math.min(edge, end) - BEAK : Math.max(edge, end) + BEAK;
  const mayBend = y >= box.y + BEAK && y <= box.y + box.h - BEAK;
  return along(anchor.x, anchor.w, CORNER).flatMap((x): Point[][] => {
    const faces = x >= box.x + CORNER && x <= box.x + box.w - CORNER;
    if (faces && (isAbove ? edge < end : edge > end))
      return [
        [
          [x, edge],
          [x, end],
        ],
      ];
    if (!mayBend || (x > box.x - CORNER && x < box.x + box.w + CORNER)) return [];
    return [
      [
        [x < box.x ? box.x : box.x + box.w, y],
        [x, y],
        [x, end],
      ],
    ];
  });
}

function linesBetween(box: Rect, anchor: Rect): Point[][] {
  const sideways = verticalLines(turned(box), turned(anchor));
  return [
    ...verticalLines(box, anchor),
    ...sideways.map((line) => line.map(([x, y]): Point => [y, x])),
  ];
}

const isWire = (box: Rect): boolean => box.w === 0 || box.h === 0;

/** Returns what a line costs. It may cross wires, and nothing else. */
function costOf(line: readonly Point[], others: readonly Rect[]): number {
  const parts = segmentsOf(line);
  const crossed = others.filter((b) => parts.some((part) => overlaps(part, b, CLEARANCE)));
  if (!crossed.every(isWire)) return Infinity;
  const length = parts.reduce((sum, part) => sum + part.w + part.h, 0);
  return length + (parts.length - 1) * COST.bend + crossed.length * COST.crossing;
}

/** Returns the boxes of a size that touch the gap around a neighbour, or line up with the anchor. */
function candidates(anchor: Rect, size: Size, near: readonly Rect[], area: Size): readonly Rect[] {
  const starts = (at: 'x' | 'y', length: 'w' | 'h', side: keyof Size): readonly number[] => {
    const own = size[side];
    const beside = [anchor, ...near].flatMap((b) => [b[at] - GAP - own, b[at] + b[length] + GAP]);
    const all = [anchor[at] + (anchor[length] - own) / 2, ...beside];
    return [...new Set(all.map((n) => Math.round(clamp(n, 2, area[side] - own - 2))))];
  };
  const ys = starts('y', 'h', 'height');
  return starts('x', 'w', 'width').flatMap((x) =>
    ys.map((y) => rectAt(x, y, size.width, size.height)),
  );
}

/** Returns the distance between two boxes, along right angles. */
function distance(a: Rect, b: Rect): number {
  const dx = Math.max(0, a.x - b.x - b.w, b.x - a.x - a.w);
  return dx + Math.max(0, a.y - b.y - b.h, b.y - a.y - a.h);
}

const contains = (outer: Rect, { x, y, w, h }: Rect): boolean =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;

/** Returns the cheapest spot of one size beside one anchor. */
function bestBeside(
  { anchor, neighbors }: { readonly anchor: Rect } & Pick<Wish, 'neighbors'>,
  size: Size,
  taken: readonly Rect[],
  area: Size,
) {
  const near = taken.filter((b) =>
    overlaps(b, anchor, COST_MAX + Math.max(size.width, size.height)),
  );
  // A line has to enter the fence or the card around its anchor. A Pod's socket sticks out of its card.
  const others = neighbors
    ? [...near, ...neighbors].filter((b) => isWire(b) || !overlaps(b, anchor))
    : near.filter((b) => !contains(b, anchor));
  const [u, v] = [anchor.x + anchor.w / 2, anchor.y + anchor.h / 2];
  let best: (Pick<Spot, 'box' | 'line'> & { readonly cost: number }) | undefined;
  for (const box of candidates(anchor, size, near, area)) {
    const offset = Math.hypot(box.x + box.w / 2 - u, box.y + box.h / 2 - v) / 20;
    if (distance(box, anchor) + offset >= (best?.cost ?? COST_MAX)) continue;
    if (overlaps(box, anchor, GAP - 1) || near.some((b) => overlaps(box, b, GAP / 2 - 1))) continue;
    for (const line of linesBetween(box, anchor)) {
      const cost = costOf(line, others) + offset;
      if (cost < (best?.cost ?? COST_MAX)) best = { box, line, cost };
    }
  }
  return best;
}

function bestSpot(
  { anchors, neighbors, sizes }: Omit<Wish, 'insists'>,
  taken: readonly Rect[],
  area: Size,
): Spot | undefined {
  const spots = anchors.flatMap((anchor, i) =>
    sizes.flatMap((size, form) => {
      const spot =
        size.width < area.width &&
        size.height < area.height &&
        bestBeside({ anchor, neighbors }, size, taken, area);
      const extra = i * COST.anchor + form * COST.form;
      return spot ? { ...spot, form, covers: false, cost: spot.cost + extra } : [];
    }),
  );
  const [best] = spots.sort((a, b) => a.cost - b.cost);
  if (best || !neighbors?.length) return best;
  // A pointer to the card would single out the wrong Pod. The octagon marks the right one.
  const beside = bestSpot({ anchors: [boundsOf(neighbors)], neighbors: [], sizes }, taken, area);
  return beside && { ...beside, line: [] };
}

function placeInTurn(wishes: readonly Wish[], taken: readonly Rect[], area: Size): Map<Wish, Spot> {
  const used = [...taken];
  const spots = new Map<Wish, Spot>();
  for (const wish of wishes) {
    const spot = bestSpot(wish, used, area);
    if (!spot) continue;
    spots.set(wish, spot);
    // With a width, a line is no wire that later lines may cross.
    const parts = segmentsOf(spot.line).map((part) => ({ ...part, w: part.w + 1, h: part.h + 1 }));
    used.push(spot.box, ...parts);
  }
  return spots;
}

/** Places callouts into the free room of an area, each near an anchor. Is undefined for one that finds none. */
export function placeCallouts(
  wishes: readonly Wish[],
  taken: readonly Rect[],
  area: Size,
): readonly (Spot | undefined)[] {
  const first = placeInTurn(wishes, taken, area);
  // An earlier callout may have taken the only room of a later one.
  const order = wishes.toSorted((a, b) => Number(first.has(a)) - Number(first.has(b)));
  const second = first.size < wishes.length ? placeInTurn(order, taken, area) : first;
  const spots = second.size > first.size ? second : first;
  const callouts = [...spots.values()].map((spot) => spot.box);
  return wishes.map((wish) => {
    if (spots.has(wish) || !wish.insists) return spots.get(wish);
    const spot = bestSpot(wish, callouts, area) ?? bestSpot(wish, [], area);
    return spot && { ...spot, covers: true };
  });
}

/** Places callouts in an area that may grow wider by `spare`, if more of them get a pointer that way. */
export function placeWidening(
  wishes: readonly Wish[],
  taken: readonly Rect[],
  area: Size,
  spare: number,
): readonly (Spot | undefined)[] {
  const pointers = (spots: readonly (Spot | undefined)[]): number =>
    spots.filter((spot) => spot?.line[0]).length;
  const usual = placeCallouts(wishes, taken, area);
  if (spare === 0 || pointers(usual) === wishes.length) return usual;
  const wider = placeCallouts(wishes, taken, { ...area, width: area.width + spare });
  return pointers(wider) > pointers(usual) ? wider : usual;
}

/** Places callouts above the height at which the panel ends. Returns undefined unless all get a pointer there. */
export function placeInView(wishes: readonly Wish[], taken: readonly Rect[], panel: Size) {
  const spots = placeCallouts(wishes, taken, panel);
  return spots.every((spot) => spot?.line[0] && !spot.covers) ? spots : undefined;
}

/** Puts the callouts without a spot in a row below all else, while there is room. They have no pointer. */
export function placeBelow(
  placed: readonly (Spot | undefined)[],
  sizes: readonly Size[],
  room: Rect,
): readonly (Spot | undefined)[] {
  const ends = placed.map((spot) => (spot ? spot.box.y + spot.box.h : 0));
  const y = Math.max(room.y, ...ends) + GAP;
  let { x } = room;
  return placed.map((spot, i) => {
    const box = rectAt(x, y, sizes[i]!.width, sizes[i]!.height);
    if (spot || x + box.w > room.x + room.w || y + box.h > room.y + room.h) return spot;
    x += box.w + GAP;
    return { box, form: 0, line: [], covers: false };
  });
}
