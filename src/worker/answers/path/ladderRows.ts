import type { PathEntry } from '../../../protocol/requestPath.ts';

const ROWS_MAX = 6;

function rowsOf(shown: readonly PathEntry[], total: number): readonly PathEntry[] {
  const rows: PathEntry[] = [];
  let next = 0;
  const skipTo = (index: number): void => {
    if (index > next) rows.push({ index: next, count: index - next, address: '', name: '' });
  };
  for (const entry of shown.toSorted((a, b) => a.index - b.index)) {
    skipTo(entry.index);
    rows.push(entry);
    next = entry.index + 1;
  }
  skipTo(total);
  return rows;
}

/**
 * Returns a list of `total` rules in six rows at most: the first two, the rule `own` and its
 * neighbours, and one row for each run of the others.
 */
export function ladderRows(
  total: number,
  own: number,
  entryAt: (index: number) => PathEntry | undefined,
): readonly PathEntry[] {
  const at = own < 0 ? total - 1 : own;
  const wanted = new Set([at, 0, 1, at - 1, at + 1, 2, 3, at - 2, at + 2, 4, 5]);
  let shown: readonly PathEntry[] = [];
  for (const index of wanted) {
    const entry = index >= 0 && index < total ? entryAt(index) : undefined;
    if (entry && rowsOf([...shown, entry], total).length <= ROWS_MAX) shown = [...shown, entry];
  }
  return rowsOf(shown, total);
}
