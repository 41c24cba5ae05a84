import {
  boundsOf,
  clamp,
  overlaps,
  type Rect,
  rectAt,
  sharedArea,
  type Size,
} from '../../kit/geometry.ts';

/** Where a rule lies on what it governs: across its upper or lower edge, in its lower part, or if possible next to it. */
export type Edge = 'top' | 'bottom' | 'inside' | 'side';

/** A rule that is to be placed. */
export interface RuleWish {
  readonly anchor: Rect;
  readonly edge: Edge;
  /** The size of its quiet tab. The tab's place is kept while the rule is open. */
  readonly tab: Size | undefined;
  /** Its size if it is open, of which `above` is the outline of a refused object. */
  readonly open?: (Size & { readonly above: number }) | undefined;
  /** Without free room it covers the drawing, because the user has asked for it. */
  readonly insists?: boolean;
  /** It is one of several that are compared, so it must not lie at another's place. */
  readonly stays?: boolean;
}

export interface RuleSpot {
  readonly box: Rect;
  /** It points to an anchor on this side, so far from its corner. */
  readonly beak?: { readonly side: 'left' | 'right' | 'top'; readonly at: number };
  /** It has found room only away from its anchor. */
  readonly isAway?: boolean;
  /** It has found no free room, and lies below the drawing. */
  readonly isDocked?: boolean;
  /** It would lie on its frame's edge if there were this much room above the edge. */
  readonly headroom?: number;
}

type Corner = Pick<Rect, 'x' | 'y'>;

/** The drawing that rules are laid over. */
export interface Ground {
  readonly area: Rect;
  /** What an open rule must not cover. A wire has no width or no height. */
  readonly taken: readonly Rect[];
  /** What an open rule covers as little as it can, because it would seem to belong there. */
  readonly foreign?: readonly Rect[];
  /** The corner of the first rule that is docked. Without it, a rule without free room is not drawn. */
  readonly dock: Corner | undefined;
}

/** A rule's distance from corners and neighbours, how far it reaches into a card, and the step of the search, px. */
const GAP = 8;
const OVERLAP = 5;
const STEP = 8;
/** The part of a tab that is above a frame's edge. */
const RISE = 11;
/** A rule shares at least this much with the edge that it lies on. */
const CONTACT = 28;
/** A rule may hang this far below its anchor, past a note. */
const DROP_MAX = 64;
/** How far from its place a rule looks for any room. */
const AWAY_MAX = 400;
/** Costs in px of distance: a place next to the anchor instead of on its edge, each covered wire, each px above a frame's edge, a beak in a note, and each px² of foreign ground. */
const COST = { beside: 120, wire: 150, rise: 12, beak: 24, foreign: 0.05 };

type Candidate = RuleSpot & { readonly cost: number };

function steps(from: number, to: number, step = STEP): number[] {
  const count = Math.max(0, Math.floor((to - from) / step) + 1);
  return Array.from({ length: count }, (_, i) => from + i * step);
}

/** Returns the box in which a rule lies if nothing is in its way. */
function homeOf({ anchor, edge }: RuleWish, { width, height }: Size, above: number): Rect {
  const { x, y, w, h } = anchor;
  if (edge === 'top') return rectAt(x + w - width, y - RISE - above, width, height);
  if (edge === 'inside') return rectAt(x + (w - width) / 2, y + h - height - GAP, width, height);
  // A tile is too low to give up any of its height.
  return rectAt(x + GAP, y + h - (edge === 'side' ? 1 : OVERLAP), width, height);
}

function besides({ x, y, w, h }: Rect, { width, height }: Size, cost: number): Candidate[] {
  const middle = y + (h - height) / 2;
  return [middle, ...steps(y + CONTACT - height, y + h - CONTACT / 2)].flatMap((top) =>
    (['left', 'right'] as const).map((side) => ({
      box: rectAt(side === 'left' ? x + w + GAP : x - GAP - width, top, width, height),
      beak: { side, at: clamp(y + h / 2 - top, GAP + 2, height - GAP - 2) },
      cost: cost + Math.abs(top - middle),
    })),
  );
}

function below({ x, y, w, h }: Rect, { width, height }: Size): Candidate[] {
  const middle = x + w / 2;
  return steps(middle + CONTACT - width, middle - CONTACT).flatMap((left) =>
    steps(y + h + GAP, y + h + DROP_MAX).map((top) => ({
      box: rectAt(left, top, width, height),
      beak: { side: 'top', at: middle - left },
      cost: COST.beside / 2 + Math.abs(left - x) + top - y - h,
    })),
  );
}

/** Returns the places further away. None is on the card or tile that the rule is about. */
function away({ anchor, edge }: RuleWish, home: Rect): Candidate[] {
  const offsets = steps(-AWAY_MAX / 2, AWAY_MAX / 2).map((offset) => 2 * offset);
  const all = offsets.flatMap((dx) =>
    offsets.map((dy) => ({
      box: { ...home, x: home.x + dx, y: home.y + dy },
      isAway: true,
      cost: Math.abs(dx) + Math.abs(dy),
    })),
  );
  if (edge === 'top' || edge === 'inside') return all;
  return all.filter(({ box }) => box.y >= home.y || !overlaps(box, anchor));
}

/** Returns the places within an anchor. Its free room is scarce, so every height is tried. */
function within(anchor: Rect, home: Rect): Candidate[] {
  const xs = [home.x, ...steps(anchor.x, anchor.x + anchor.w - home.w)];
  return steps(anchor.y, anchor.y + anchor.h - home.h, 1)
    .flatMap((y) => xs.map((x) => ({ ...home, x, y })))
    .filter((box) => contains(anchor, box))
    .map((box) => ({ box, cost: Math.abs(box.x - home.x) + Math.abs(box.y - home.y) }));
}

function candidatesOf(wish: RuleWish, home: Rect, area: Rect): Candidate[] {
  const { anchor, edge } = wish;
  const size = { width: home.w, height: home.h };
  const xs =
    edge === 'top'
      ? [...steps(anchor.x, area.x + area.w - home.w), keptIn(area, home).x]
      : steps(anchor.x + CONTACT - home.w, anchor.x + anchor.w - CONTACT);
  // A rule on a frame may rise until only its foot is on the edge, or else it stands on the tabs.
  const ys =
    edge === 'top'
      ? [anchor.y - RISE - GAP / 2 - home.h, ...steps(anchor.y + RISE - home.h, home.y)]
      : edge === 'inside'
        ? steps(anchor.y, anchor.y + anchor.h - OVERLAP)
        : [];
  const [across, along] = edge === 'inside' ? [4, 1] : [1, COST.rise];
  const onEdge = [home.x, ...xs].flatMap((x) =>
    [home.y, ...ys].map((y) => ({
      box: { ...home, x, y },
      cost: Math.abs(x - home.x) * across + Math.abs(y - home.y) * along,
    })),
  );
  if (edge === 'top') return onEdge;
  return [
    ...besides(anchor, size, edge === 'side' ? -COST.beside : COST.beside),
    ...onEdge,
    ...(edge === 'inside' ? [] : below(anchor, size)),
  ];
}

const isWire = ({ w, h }: Rect): boolean => w === 0 || h === 0;

const contains = (outer: Rect, { x, y, w, h }: Rect): boolean =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;

function keptIn(area: Rect, box: Rect): Rect {
  const x = clamp(box.x, area.x, area.x + area.w - box.w);
  return { ...box, x, y: clamp(box.y, area.y, area.y + area.h - box.h) };
}

/** Returns whether the beak of a rule below its anchor reaches into something. */
function pokes({ box, beak }: Candidate, taken: readonly Rect[]): boolean {
  if (beak?.side !== 'top') return false;
  const tip = rectAt(box.x + beak.at - GAP / 2, box.y - GAP, GAP, GAP);
  return taken.some((other) => !isWire(other) && overlaps(other, tip));
}

function freeSpot(
  anchor: Rect,
  tried: readonly Candidate[],
  { area, taken, foreign = [] }: Ground,
): RuleSpot | undefined {
  const all = tried.filter(({ box }) => contains(area, box));
  if (all.length === 0) return undefined;
  const reach = boundsOf(all.map(({ box }) => box));
  const near = taken.filter((box) => overlaps(box, reach, 2) && !contains(box, anchor));
  let best: Candidate | undefined;
  for (const one of all.toSorted((a, b) => a.cost - b.cost)) {
    if (best && one.cost >= best.cost) break;
    const covered = near.filter((box) => overlaps(box, one.box, 2));
    const trespass = foreign.reduce((sum, box) => sum + sharedArea(box, one.box), 0);
    const cost =
      one.cost +
      trespass * COST.foreign +
      covered.length * COST.wire +
      (pokes(one, near) ? COST.beak : 0);
    if (covered.every(isWire) && cost < (best?.cost ?? Infinity)) best = { ...one, cost };
  }
  return best;
}

/** Returns the room that a rule needs above its frame's edge, if all that is above the frame makes way. */
function headroomOf(wish: RuleWish, home: Rect, ground: Ground): Pick<RuleSpot, 'headroom'> {
  if (wish.edge !== 'top') return {};
  const { anchor } = wish;
  const more = home.h + 2 * RISE;
  const area = { ...ground.area, y: ground.area.y - more, h: ground.area.h + 2 * more };
  const taken = ground.taken.filter(({ y, h }) => y + h > anchor.y - RISE);
  const spot = freeSpot(anchor, candidatesOf(wish, home, area), { ...ground, area, taken });
  return spot ? { headroom: Math.ceil(anchor.y - spot.box.y) } : {};
}

/** Returns the tabs' boxes. Those of one edge stand side by side, and continue in a further row. */
function placeTabs(wishes: readonly RuleWish[], { area }: Ground): (Rect | undefined)[] {
  const boxes: (Rect | undefined)[] = [];
  for (const wish of wishes) {
    const { tab, anchor, edge } = wish;
    const home = tab && homeOf(wish, tab, 0);
    const last = boxes.findLast((box, i) => box && wishes[i]!.anchor === anchor);
    if (!home || !last) {
      boxes.push(home && { ...home, x: keptIn(area, home).x });
      continue;
    }
    const x = edge === 'top' ? last.x - GAP - home.w : last.x + last.w + GAP;
    const fits = x >= anchor.x && x + home.w <= anchor.x + anchor.w;
    boxes.push(fits ? { ...home, x, y: last.y } : { ...home, y: last.y + last.h + 2 });
  }
  return boxes;
}

/** Places tabs on their edges, and open rules in the nearest free room. No tab moves when a rule opens. */
export function placeRules(
  wishes: readonly RuleWish[],
  ground: Ground,
): readonly (RuleSpot | undefined)[] {
  const { area } = ground;
  const tabs = placeTabs(wishes, ground);
  const opened: Rect[] = [];
  let dock = ground.dock && { ...ground.dock, next: ground.dock.y };
  return wishes.map((wish, i) => {
    const { anchor, open, edge, insists, stays } = wish;
    const tab = tabs[i];
    if (!open) return tab && { box: tab };
    const wished = homeOf(wish, open, open.above);
    const x = tab && edge === 'top' ? tab.x + tab.w - open.width : wished.x;
    const home = { ...wished, x, y: Math.max(wished.y, area.y) };
    const others = tabs.flatMap((box, n) => (n !== i && box) || []);
    const rest = { ...ground, taken: [...ground.taken, ...others, ...opened] };
    // A rule that may be left out does not go where it would seem to be a neighbour's.
    const isConfined = !dock && edge === 'inside';
    const tried = isConfined ? within(anchor, home) : candidatesOf(wish, home, area);
    const near = freeSpot(anchor, tried, rest);
    const wanted = near ? {} : headroomOf(wish, { ...wished, x }, rest);
    const spot =
      near ??
      (insists ? { box: keptIn(area, home) } : undefined) ??
      (stays || isConfined ? undefined : freeSpot(anchor, away(wish, home), rest));
    if (spot) {
      opened.push(spot.box);
      return insists ? spot : { ...spot, ...wanted };
    }
    if (!dock || !ground.dock) return undefined;
    if (dock.x > ground.dock.x && dock.x + open.width > area.x + area.w)
      dock = { x: ground.dock.x, y: dock.next, next: dock.next };
    const box = rectAt(dock.x, dock.y, open.width, open.height);
    dock = { x: box.x + box.w + GAP, y: box.y, next: Math.max(dock.next, box.y + box.h + GAP) };
    return { box, isDocked: true, ...wanted };
  });
}
