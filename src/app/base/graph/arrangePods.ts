import type { PodRow } from '../../../protocol/rows.ts';

/**
 * How Pods are drawn, from roomy to dense: as cards of two lines, as rows, as slim rows, as slimmer
 * rows in two columns where those fit, or as chips without a name.
 */
export type PodSize = 'card' | 'row' | 'slim' | 'half' | 'chip';

/** What the arrangement reads of a Pod. */
export type ArrangedPod = Pick<PodRow, 'uid' | 'namespace' | 'name' | 'class'>;

/** A Pod's size in the water. */
export interface PodSlot {
  readonly uid: string;
  readonly size: PodSize;
  readonly w: number;
  readonly h: number;
}

/** The Pods that are drawn, in order, and how many are left out. */
export interface Arrangement {
  readonly slots: readonly PodSlot[];
  readonly more: number;
}

/** The area for Pods, and what is known about them. */
export interface Tank {
  readonly w: number;
  readonly h: number;
  /** uid of a Pod that must be drawn, or ''. */
  readonly selected: string;
  /** The node does not report: every Pod has something to say. */
  readonly lost: boolean;
  /** Pods of the cluster itself, which come last and stay slim while they are healthy. */
  readonly isSystem: (namespace: string) => boolean;
}

const POD_GAP = 3;
const HEIGHT = { card: 48, row: 28, slim: 22, half: 20, chip: 20 } as const;
/** In a tank that is too low for two lines of those, the densest sizes are lower still. */
const LOW_TANK = 2 * HEIGHT.half + POD_GAP;
const LOWEST = 18;
/** A row with a second line for its status. */
const TWO_LINES = 36;
const CARD_MAX_W = 216;
const CHIP_W = 34;
const HALF_LEAST_W = 88;
/** A narrower tank has no cards. The Pods of a lost node have a longer status. */
const CARD_LEAST_W = { usual: 150, lost: 195 };

/** Sizes of Pods that are well and of those in trouble, in the order in which they are tried. */
const SIZES: readonly (readonly [well: PodSize, troubled: PodSize])[] = [
  ['card', 'card'],
  ['row', 'row'],
  ['slim', 'row'],
  ['half', 'row'],
  ['slim', 'slim'],
  ['half', 'slim'],
  ['half', 'half'],
  ['chip', 'row'],
  ['chip', 'slim'],
  ['chip', 'chip'],
];

/** Returns whether a Pod has failed or waits for something. */
export function isTroubled(p: ArrangedPod): boolean {
  return p.class === 'failed' || p.class === 'waiting';
}

function rank(p: ArrangedPod, tank: Tank): number {
  if (isTroubled(p)) return p.class === 'failed' ? 0 : 1;
  if (tank.isSystem(p.namespace)) return 4;
  return p.class === 'finished' ? 3 : 2;
}

function slotOf(p: ArrangedPod, wanted: PodSize, tank: Tank): PodSlot {
  const { uid } = p;
  const quiet = p.class === 'good' && !tank.lost;
  const yields = quiet && tank.isSystem(p.namespace) && (wanted === 'card' || wanted === 'row');
  const size = yields ? 'slim' : wanted;
  if (size === 'chip' || size === 'half') {
    const h = tank.h < LOW_TANK ? LOWEST : HEIGHT[size];
    const half = Math.floor((tank.w - POD_GAP) / 2);
    return { uid, size, w: size === 'chip' ? CHIP_W : half < HALF_LEAST_W ? tank.w : half, h };
  }
  return { uid, size, w: tank.w, h: size === 'row' && !quiet ? TWO_LINES : HEIGHT[size] };
}

/** Returns how many slots fit when they fill line after line. */
function countFitting(slots: readonly PodSlot[], tank: Tank): number {
  let [x, y, line] = [0, 0, 0];
  for (const [i, { w, h }] of slots.entries()) {
    if (x > 0 && x + w > tank.w) [x, y] = [0, y + line + POD_GAP];
    if (y + h > tank.h) return i;
    [x, line] = [x + w + POD_GAP, h];
  }
  return slots.length;
}

/** Draws as many Pods as chips as fit, the selected one first. */
function someAsChips(sorted: readonly ArrangedPod[], tank: Tank): Arrangement {
  const first = sorted.toSorted((a, b) => +(b.uid === tank.selected) - +(a.uid === tank.selected));
  const slots = first.map((p) => slotOf(p, 'chip', tank));
  // The count of the others takes the last place.
  const shown = Math.max(0, countFitting(slots, tank) - 1);
  return { slots: slots.slice(0, shown), more: slots.length - shown };
}

/** Returns the roomiest arrangement in which all Pods fit: trouble first, then workload by workload. */
export function arrangePods(pods: readonly ArrangedPod[], tank: Tank): Arrangement {
  const sorted = pods.toSorted(
    (a, b) =>
      rank(a, tank) - rank(b, tank) ||
      (`${a.namespace}/${a.name}` < `${b.namespace}/${b.name}` ? -1 : 1),
  );
  for (const [well, troubled] of SIZES) {
    if (well === 'card' && tank.w < CARD_LEAST_W[tank.lost ? 'lost' : 'usual']) continue;
    if (troubled !== 'chip' && tank.w < 2 * CHIP_W) continue;
    const slots = sorted.map((p) => slotOf(p, isTroubled(p) ? troubled : well, tank));
    if (countFitting(slots, tank) < slots.length) continue;
    if (slots.length > 1) return { slots, more: 0 };
    return { slots: slots.map((s) => ({ ...s, w: Math.min(s.w, CARD_MAX_W) })), more: 0 };
  }
  return someAsChips(sorted, tank);
}
