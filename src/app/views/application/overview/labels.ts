import { parseKey } from '../../../../protocol/keys.ts';
import { clamp } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { fontSizeOf, span, wrap } from '../diagram/layout/text.ts';
import { BROWSER } from '../Places.ts';
import type { Card, Link } from './Graph.ts';
import type { Plan } from './layout/Plan.ts';

// All lengths of the overview are in em of a card's name, as in `overview.css`.

/** The size of other text where it is largest: 11 px beside a name of 12 px. */
export const SMALL = 0.92;
/** The height of a card with one line, and of each further line. */
export const CARD_H = 2.75;
const LINE_H = 1.15;
/** A longer name gets another line. */
const NAME_MAX = 13;
/** What a workload's paddings take, and those of a card that begins with an icon. */
export const BESIDE = { name: 1.7, status: 1.45, icon: 3 };
/** The room for six marks or a reason, and that for a count beside a note. */
export const STATUS_W = { usual: 4.75, least: 3.45 };
export const ICON_W = 0.95;
const NOTE_GAP = 0.3;

/** The usual size of a region's name, and its least size beside a large name. */
const REGION_NAME = { px: 12, least: 0.7 };

/** A card with more callers counts them, and has no lines from them. */
const CALLERS_MAX = 6;

export type CardIcon = 'clock' | 'node' | 'disk' | 'fence';

/** What a card says whatever its Pods do. It decides the card's size. */
export interface Label {
  readonly lines: readonly string[];
  readonly note: string;
  /** The note is about its calls or its place, so it stays beside the reason of a problem. */
  readonly keepsNote: boolean;
  readonly icons: readonly CardIcon[];
  readonly w: number;
  readonly h: number;
}

export const smallWidth = (text: string): number => textWidth(text, SMALL, 'bold');

/** Returns whether all regions have room for the word Namespace, beside cards whose names have `size` px. */
export function fitsKind(regions: Plan['regions'], size: number): boolean {
  const share = clamp(REGION_NAME.px / size, REGION_NAME.least, SMALL);
  return regions.every(
    ({ name, label }) => textWidth(`Namespace ${name}`, share, 'bold') <= label.w,
  );
}

/** Returns the number of callers of each stack that has too many to draw. */
export function hubsOf(links: readonly Link[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { from, to } of links) if (from !== BROWSER) counts.set(to, (counts.get(to) ?? 0) + 1);
  return new Map([...counts].filter(([, count]) => count > CALLERS_MAX));
}

function iconsOf({ workload }: Card): CardIcon[] {
  if (!workload) return [];
  const { kind, uses, pods, ingress, egress } = workload;
  const has = {
    fence: (ingress ?? egress) !== undefined,
    disk: pods.some(({ claims }) => claims.length > 0) || uses.some(({ how }) => how === 'disk'),
    node: kind === 'DaemonSet',
    clock: kind === 'CronJob',
  };
  return (Object.keys(has) as CardIcon[]).filter((icon) => has[icon]);
}

function ownNote({ key, form, workload, totals }: Card, t: Setting['t']): string {
  if (workload) return workload.nextRun ?? (workload.schedule || (workload.owner ?? ''));
  if (totals) return t('workloads', { count: totals.workloads });
  return form === 'missing' ? t('loose.missing') : parseKey(key).kind;
}

/** Returns a card's label. `remark` replaces its own note, and `namespace` is its note if it has no other. */
export function cardLabel(card: Card, t: Setting['t'], remark = '', namespace = ''): Label {
  const em = fontSizeOf('title');
  const name = wrap([[span(card.name, 'title')]], NAME_MAX * em);
  const lines = name.lines.map(({ spans }) => spans[0]!.text);
  const [note, icons] = [remark || ownNote(card, t) || namespace, iconsOf(card)];
  const h = CARD_H + Math.max(0, lines.length - 1) * LINE_H;
  const label = { lines, note, icons, h, keepsNote: remark !== '' };
  const troubled = STATUS_W.usual + (remark ? NOTE_GAP + smallWidth(remark) : 0);
  if (!card.workload) {
    const below = smallWidth(note) + (card.totals ? ICON_W : 0);
    return { ...label, w: BESIDE.icon + Math.max(name.w / em, below, troubled) };
  }
  const pods = card.workload.schedule ? 0 : STATUS_W.least;
  const texts = note ? pods + NOTE_GAP + smallWidth(note) : 0;
  // A claim of a StatefulSet comes with its first Pod, which must not change the layout.
  const isDiskAwaited = card.workload.kind === 'StatefulSet' && !icons.includes('disk');
  const status = Math.max(STATUS_W.usual, texts) + (icons.length + Number(isDiskAwaited)) * ICON_W;
  return {
    ...label,
    w: Math.max(BESIDE.name + name.w / em, BESIDE.status + Math.max(status, troubled)),
  };
}
