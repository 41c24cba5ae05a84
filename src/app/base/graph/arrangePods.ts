import { podNameEnd } from '../../../protocol/podName.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { textWidth } from '../kit/textWidth.ts';
import { fitShortName } from './fitLabel.ts';
import type { WorkloadLabel, WorkloadLabels } from './workloadLabels.ts';
import { workloadKey } from './workloadLabels.ts';

/**
 * How Pods are drawn, from roomy to dense: as cards of two lines, as rows, as slim rows, as slimmer
 * rows in two columns where those fit, as names side by side, or as chips without a name.
 */
export type PodSize = 'card' | 'row' | 'slim' | 'half' | 'name' | 'chip';

/** What the arrangement reads of a Pod. An outline has no workload. */
export type ArrangedPod = Pick<PodRow, 'uid' | 'namespace' | 'name' | 'workload' | 'class'>;

/** A Pod's size in the water. */
export interface PodSlot {
  readonly uid: string;
  readonly size: PodSize;
  readonly w: number;
  readonly h: number;
  /** Its workload's name or letters, in the sizes whose width depends on them. */
  readonly text?: string;
  /** It has no mark for its state, which is good. */
  readonly isBare?: boolean;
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
  readonly labels: WorkloadLabels;
  /** The size of the smallest text. */
  readonly type: number;
}

const POD_GAP = 3;
const HEIGHT = { card: 48, row: 28, slim: 22, half: 20, name: 18, chip: 20 } as const;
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

/** The width that chip, mark and gaps take beside a name. */
export const AROUND_NAME_W = { card: 77, row: 56, slim: 48, half: 38, name: 24 } as const;
const MARK_W = 14;
const AROUND_LETTERS_W = 22;

/** A way to draw the Pods of a tank. */
interface Form {
  /** The sizes of Pods that are well and of those in trouble. */
  readonly well: PodSize;
  readonly troubled: PodSize;
  /** Names side by side lose what they share, and are shortened to this width. */
  readonly nameWidth?: number;
  readonly isBare?: boolean;
}

const TROUBLED_SIZES = ['row', 'slim'] as const;

/** The forms in the order in which they are tried. */
const FORMS: readonly Form[] = [
  { well: 'card', troubled: 'card' },
  { well: 'row', troubled: 'row' },
  ...TROUBLED_SIZES.flatMap((troubled): Form[] => [
    { well: 'slim', troubled },
    { well: 'half', troubled },
  ]),
  { well: 'half', troubled: 'half' },
  ...[...TROUBLED_SIZES, 'name' as const].flatMap((troubled): Form[] => [
    { well: 'name', troubled },
    { well: 'name', troubled, nameWidth: Infinity },
    ...[Infinity, 84, 68, 56, 44].map((nameWidth): Form => {
      return { well: 'name', troubled, nameWidth, isBare: true };
    }),
  ]),
  ...[...TROUBLED_SIZES, 'chip' as const].flatMap((troubled): Form[] => [
    { well: 'chip', troubled },
    { well: 'chip', troubled, isBare: true },
  ]),
];

/** Returns whether Pods of a size are only as wide as their text. */
export function isPacked(size: PodSize): size is 'name' | 'chip' {
  return size === 'name' || size === 'chip';
}

/** Returns whether a Pod has failed or waits for something. */
export function isTroubled(p: ArrangedPod): boolean {
  return p.class === 'failed' || p.class === 'waiting';
}

function rank(p: ArrangedPod, tank: Tank): number {
  if (isTroubled(p)) return p.class === 'failed' ? 0 : 1;
  if (tank.isSystem(p.namespace)) return 4;
  return p.class === 'finished' ? 3 : 2;
}

/** Returns the text of a Pod among names. It keeps an end that is not random, as in `db-0`. */
function nameOf(p: ArrangedPod, label: WorkloadLabel, { nameWidth }: Form, type: number): string {
  const hasEnd = p.name.startsWith(p.workload) && podNameEnd(p.name, p.workload) === '';
  const stem = nameWidth ? fitShortName(label, type, nameWidth) : label.name;
  return hasEnd ? stem + p.name.slice(p.workload.length) : stem;
}

/** Returns a Pod's slot in a form, or nothing if that would cut its name. */
function slotOf(p: ArrangedPod, form: Form, tank: Tank): PodSlot | undefined {
  const { uid } = p;
  const wanted = isTroubled(p) ? form.troubled : form.well;
  const quiet = p.class === 'good' && !tank.lost;
  const yields = quiet && tank.isSystem(p.namespace) && (wanted === 'card' || wanted === 'row');
  const size = yields ? 'slim' : wanted;
  const h = size === 'row' && !quiet ? TWO_LINES : HEIGHT[size];
  if (size === 'card' || size === 'row' || size === 'slim') return { uid, size, w: tank.w, h };
  const slot = { uid, size, h: tank.h < LOW_TANK ? LOWEST : h };
  const label = tank.labels.get(workloadKey(p));
  if (size === 'half') {
    const half = Math.floor((tank.w - POD_GAP) / 2);
    const w = half < HALF_LEAST_W ? tank.w : half;
    const isCut = textWidth(label?.short ?? '', tank.type) > w - AROUND_NAME_W.half;
    return isCut ? undefined : { ...slot, w };
  }
  if (!label) return { ...slot, w: CHIP_W };
  const isBare = quiet && form.isBare === true;
  const text = size === 'name' ? nameOf(p, label, form, tank.type) : label.letters;
  const around = size === 'name' ? AROUND_NAME_W.name : AROUND_LETTERS_W + (isBare ? 2 : 0);
  const needed = Math.ceil(textWidth(text, tank.type)) + around;
  const w = (text.length > 1 ? Math.max(needed, CHIP_W) : CHIP_W) - (isBare ? MARK_W : 0);
  return { ...slot, w, text, isBare };
}

/** Returns the slots of the first Pods, as far as they fit when they fill line after line. */
function fill(pods: readonly ArrangedPod[], form: Form, tank: Tank): PodSlot[] {
  const slots: PodSlot[] = [];
  let [x, y, line] = [0, 0, 0];
  for (const pod of pods) {
    const slot = slotOf(pod, form, tank);
    if (!slot || (slot.size === 'name' && slot.w > tank.w)) break;
    if (x > 0 && x + slot.w > tank.w) [x, y, line] = [0, y + line + POD_GAP, 0];
    if (y + slot.h > tank.h) break;
    [x, line] = [x + slot.w + POD_GAP, Math.max(line, slot.h)];
    slots.push(slot);
  }
  return slots;
}

/** Draws as many Pods as chips as fit, the selected one first. */
function someAsChips(sorted: readonly ArrangedPod[], isBare: boolean, tank: Tank): Arrangement {
  const first = sorted.toSorted((a, b) => +(b.uid === tank.selected) - +(a.uid === tank.selected));
  const form = { well: 'chip', troubled: 'chip', isBare } as const;
  const slots = fill(first, form, tank);
  // The count of the others comes last, and is as wide as a chip with its mark.
  const count = { uid: '', namespace: '', name: '', workload: '', class: 'good' } as const;
  const hasRoom = (shown: number): boolean =>
    fill([...first.slice(0, shown), count], form, tank).length > shown;
  while (slots.length > 0 && !hasRoom(slots.length)) slots.pop();
  return { slots, more: sorted.length - slots.length };
}

/** Returns the roomiest arrangement in which all Pods fit: trouble first, then workload by workload. */
export function arrangePods(pods: readonly ArrangedPod[], tank: Tank): Arrangement {
  const sorted = pods.toSorted(
    (a, b) =>
      rank(a, tank) - rank(b, tank) ||
      (`${a.namespace}/${a.name}` < `${b.namespace}/${b.name}` ? -1 : 1),
  );
  // Chips give up their marks only to make room for more letters.
  const hasWideChips = pods.some((p) => tank.labels.get(workloadKey(p))?.letters[1]);
  for (const form of FORMS) {
    const { well, troubled, isBare } = form;
    if (well === 'card' && tank.w < CARD_LEAST_W[tank.lost ? 'lost' : 'usual']) continue;
    if (troubled !== 'chip' && tank.w < 2 * CHIP_W) continue;
    if (well === 'chip' && isBare && !hasWideChips) continue;
    const slots = fill(sorted, form, tank);
    if (slots.length < sorted.length) continue;
    if (slots.length > 1) return { slots, more: 0 };
    return { slots: slots.map((s) => ({ ...s, w: Math.min(s.w, CARD_MAX_W) })), more: 0 };
  }
  return someAsChips(sorted, hasWideChips, tank);
}
