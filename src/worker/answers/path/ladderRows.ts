import type { PathEntry } from '../../../protocol/requestPath.ts';

const ROWS_MAX = 6;

/**
 * Returns a list of `total` rules in six rows at most. A longer one has its first rule, the rule
 * `own`, and one row for each run of the others.
 */
export function ladderRows(
  total: number,
  own: number,
  entryAt: (index: number) => PathEntry | undefined,
): readonly PathEntry[] {
  const wanted = total <= ROWS_MAX ? Array(total).keys() : new Set([0, Math.max(0, own)]);
  const rows: PathEntry[] = [];
  let next = 0;
  const skipTo = (index: number): void => {
    if (index > next) rows.push({ index: next, count: index - next, address: '', name: '' });
  };
  for (const entry of [...wanted].flatMap((index) => entryAt(index) ?? [])) {
    skipTo(entry.index);
    rows.push(entry);
    next = entry.index + 1;
  }
  skipTo(total);
  return rows;
}
