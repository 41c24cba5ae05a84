import type { LoadRow } from '../../../../protocol/networkAnswers.ts';

/** A row of load, with the names that its addresses had when it was read. */
export interface KeptRow extends LoadRow {
  readonly from: string;
  readonly names: Readonly<Record<string, string>>;
}

/**
 * Returns the rows after a new reading, one per Pod and mode. The cluster keeps only the newest
 * calls, so the row of a mode that has ended is not replaced by what is left of it.
 */
export function withReading(
  kept: readonly KeptRow[],
  fresh: readonly LoadRow[],
  nameOf: (ip: string) => string | undefined,
): readonly KeptRow[] {
  const rows = new Map(kept.map((r) => [`${r.from} ${r.mode}`, r]));
  for (const row of fresh) {
    const from = nameOf(row.ip);
    if (from === undefined) continue;
    const key = `${from} ${row.mode}`;
    const old = rows.get(key);
    if (row.ended && old?.ip === row.ip && old.since === row.since && old.calls > row.calls)
      continue;
    const names = row.results.map(({ by }) => [by, nameOf(by) ?? old?.names[by] ?? by] as const);
    rows.set(key, { ...row, from, names: Object.fromEntries(names) });
  }
  return [...rows.values()];
}
