import { podNameEnd } from '../../../protocol/podName.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { textWidth } from '../kit/textWidth.ts';
import { fitShortName } from './fitLabel.ts';
import type { WorkloadLabels } from './WorkloadLabel.ts';
import { workloadKey } from './WorkloadLabel.ts';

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
  /** Its workload's name or letters, in the sizes whose width depends on that. */
  readonly text?: string | undefined;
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
export const AROUND_NAME_W = { card: 77, row: 56, slim: 48, half: 38, name: 25 } as const;
const MARK_W = 14;
const AROUND_LETTERS_W = 22;

/** A way to draw the Pods of a tank. */
interface Form {
  /** The sizes of Pods that are well and of those in trouble. */
  readonly well: PodSize;
  readonly troubled: PodSize;
  /** Names in the denser sizes lose what they share, and are shortened to this width. */
  readonly nameWidth?: number;
  readonly isBare?: boolean;
}

/** Returns the forms of names side by side: whole, without what they share, without marks, and ever shorter. */
function nameForms(troubled: PodSize, widths: readonly number[]): Form[] {
  const form = { well: 'name', troubled } as const;
  const bare = [Infinity, ...widths].map((nameWidth) => ({ ...form, nameWidth, isBare: true }));
  return [form, { ...form, nameWidth: Infinity }, ...bare];
}

function halfForms(troubled: PodSize): Form[] {
  const form = { well: 'half', troubled } as const;
  return [form, { ...form, nameWidth: Infinity }];
}

/** The forms in the order in which they are tried. */
const FORMS: readonly Form[] = [
  { well: 'card', troubled: 'card' },
  { well: 'row', troubled: 'row' },
  { well: 'slim', troubled: 'row' },
  ...halfForms('row'),
  { well: 'slim', troubled: 'slim' },
  ...halfForms('slim'),
  ...halfForms('half'),
  ...nameForms('row', [84]),
  ...nameForms('slim', [84, 68]),
  ...nameForms('name', [84, 68, 56, 46, 38]),
  ...(['row', 'slim', 'chip'] as const).flatMap((troubled) =>
    [false, true].map((isBare): Form => ({ well: 'chip', troubled, isBare })),
  ),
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

/** Returns the end of a Pod's name unless it is random: `-0` of `db-0`. */
function fixedEnd({ name, workload }: ArrangedPod): string {
  return name.startsWith(workload) && !podNameEnd(name, workload)
    ? name.slice(workload.length)
    : '';
}

function slotOf(p: ArrangedPod, form: Form, tank: Tank): PodSlot {
  const { uid } = p;
  const wanted = isTroubled(p) ? form.troubled : form.well;
  const quiet = p.class === 'good' && !tank.lost;
  const yields = quiet && tank.isSystem(p.namespace) && (wanted === 'card' || wanted === 'row');
  const size = yields ? 'slim' : wanted;
  const usual = size === 'row' && !quiet ? TWO_LINES : HEIGHT[size];
  if (size === 'card' || size === 'row' || size === 'slim')
    return { uid, size, w: tank.w, h: usual };
  const h = tank.h < LOW_TANK ? LOWEST : usual;
  const label = tank.labels.get(workloadKey(p));
  const { nameWidth } = form;
  const name = label && (nameWidth ? fitShortName(label, tank.type, nameWidth) : label.name);
  if (size === 'half') {
    const half = Math.floor((tank.w - POD_GAP) / 2);
    const needed = textWidth(name ?? '', tank.type) + AROUND_NAME_W.half;
    // A longer name takes the whole line.
    const w = half < Math.max(needed, HALF_LEAST_W) ? Math.max(tank.w, needed) : half;
    return { uid, size, h, w, text: name };
  }
  if (!label) return { uid, size, h, w: CHIP_W };
  const isBare = quiet && form.isBare === true;
  const text = size === 'name' ? name + fixedEnd(p) : label.letters;
  const around = size === 'name' ? AROUND_NAME_W.name : AROUND_LETTERS_W + (isBare ? 2 : 0);
  const needed = Math.ceil(textWidth(text, tank.type)) + around;
  const w = (text.length > 1 ? Math.max(needed, CHIP_W) : CHIP_W) - (isBare ? MARK_W : 0);
  return { uid, size, h, w, text, isBare };
}

/** Returns the slots of the first Pods, as far as they fit when they fill line after line. */
function fill(pods: readonly ArrangedPod[], form: Form, tank: Tank): PodSlot[] {
  const slots: PodSlot[] = [];
  let [x, y, line] = [0, 0, 0];
  for (const pod of pods) {
    const slot = slotOf(pod, form, tank);
    if (slot.w > tank.w && slot.size !== 'chip') break;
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
  const most =
    ((tank.w + POD_GAP) / (CHIP_W - MARK_W + POD_GAP)) * ((tank.h + POD_GAP) / (LOWEST + POD_GAP));
  for (const form of pods.length > Math.max(most, 1) ? [] : FORMS) {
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
