import type { NameLookup, NameQuery } from '../../../../../protocol/wholeRequest.ts';

/** Up to this many misses are drawn in full, and the picture has this many rows. */
const MISSES_MAX = 2;
const ROWS_MAX = 4;

/** A row of the search list: a query with its response, several misses, or what comes after the last. */
export interface NameRow {
  readonly form: 'exchange' | 'folded' | 'later';
  readonly query: NameQuery;
  /** The number of names that it represents. */
  readonly count: number;
}

export function nameRows({ queries, last }: NameLookup): readonly NameRow[] {
  const rows = queries
    .slice(0, last + 1)
    .map((query): NameRow => ({ form: 'exchange', query, count: 1 }));
  // The first miss stays, because it shows that a short name is tried in the client's own namespace.
  if (last > MISSES_MAX)
    rows.splice(1, last - 1, { form: 'folded', query: queries[1]!, count: last - 1 });
  const later = queries.slice(last + 1);
  const room = ROWS_MAX - rows.length;
  for (const [i, query] of later.slice(0, room).entries())
    rows.push({ form: 'later', query, count: i === room - 1 ? later.length - i : 1 });
  return rows;
}
