import type { ReachCell } from '../../../protocol/reach.ts';
import type { Connection } from './Connection.ts';
import { connectionsOf, passageOf } from './Connection.ts';
import type { Party } from './Party.ts';
import { portKey } from './Party.ts';

type Share = NonNullable<ReachCell['share']>;

/** The things that can be counted, in the order in which they are tried. */
const UNITS: readonly (readonly [Share['unit'], (c: Connection) => unknown])[] = [
  ['ports', (c) => portKey(c.port)],
  ['senders', (c) => c.from],
  ['receivers', (c) => c.to],
];

/** Counts the ports or Pods that pass, if one of these alone decides. */
function shareOf(all: readonly Connection[], passes: readonly boolean[]): Share {
  const count = (unit: Share['unit'], results: readonly boolean[]): Share => ({
    passing: results.filter(Boolean).length,
    of: results.length,
    unit,
  });
  for (const [unit, keyOf] of UNITS) {
    const results = new Map(all.map((c, i) => [keyOf(c), passes[i]!]));
    if (all.every((c, i) => results.get(keyOf(c)) === passes[i]))
      return count(unit, [...results.values()]);
  }
  return count('connections', passes);
}

/** Sums up the connections from a row to a column. */
export function cellOf(row: Party, column: Party): ReachCell {
  const all = connectionsOf(row, column);
  const passages = all.map(passageOf);
  if (!passages.includes('dropped'))
    return { passage: passages.includes('allowed') ? 'allowed' : 'open' };
  const passes = passages.map((passage) => passage !== 'dropped');
  if (!passes.includes(true)) return { passage: 'dropped' };
  const share = shareOf(all, passes);
  const isExact = {
    ports: column.shown.role !== 'outside',
    senders: !row.sampled,
    receivers: !column.sampled,
    connections: !row.sampled && !column.sampled,
  }[share.unit];
  return { passage: 'partly', ...(isExact && { share }) };
}
