import type { PodRow } from '../../protocol/rows.ts';

/** Sort order of Pods in a card that cannot show all, with problems first. */
const RANK: Readonly<Record<PodRow['class'], number>> = {
  failed: 0,
  waiting: 1,
  progress: 2,
  leaving: 3,
  unknown: 4,
  good: 5,
  finished: 6,
};
/** Healthy system Pods come after the user's. */
const SYSTEM_LAST = 7;
const ROW = 28;
const TWO_ROWS = 40;
/** Height of a row that shows an image pull. */
const PULLS = 90;
const SPACE = 5;
const MORE = 18;
/** Every row of a brief card, less what its gap is smaller. */
const BRIEF_ROW = 20;

function rank(p: PodRow, selected: string): number {
  if (p.uid === selected) return -1;
  const system = p.namespace === 'kube-system' && p.class === 'good';
  return system ? SYSTEM_LAST : RANK[p.class];
}

/** How a card draws its Pods: in detail, all with two lines because the node is lost, or in one line. */
export type PodRows = 'detailed' | 'lost' | 'brief';

function heightOf(p: PodRow, rows: PodRows): number {
  if (rows !== 'detailed') return rows === 'lost' ? TWO_ROWS : BRIEF_ROW;
  if (p.class === 'progress' && p.wait?.what === 'pull') return PULLS;
  return p.class === 'good' || p.class === 'finished' ? ROW : TWO_ROWS;
}

/** Returns the sorted Pods that fit into a card's height, and how many are left out. */
export function choosePods(
  pods: readonly PodRow[],
  selected: string,
  height: number,
  rows: PodRows,
): { readonly shown: readonly string[]; readonly more: number } {
  const sorted = pods.toSorted((a, b) => rank(a, selected) - rank(b, selected));
  const total = sorted.reduce((sum, p) => sum + heightOf(p, rows) + SPACE, -SPACE);
  if (total <= height) return { shown: sorted.map((p) => p.uid), more: 0 };
  const shown: string[] = [];
  let left = height - MORE;
  for (const p of sorted) {
    if (left < heightOf(p, rows)) break;
    left -= heightOf(p, rows) + SPACE;
    shown.push(p.uid);
  }
  return { shown, more: pods.length - shown.length };
}
