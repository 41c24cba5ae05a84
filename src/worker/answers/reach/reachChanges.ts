import type { Cluster } from '../../../engine/Cluster.ts';
import type { ReachChange, ReachChanges } from '../../../protocol/reach.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { cellOf } from './cellOf.ts';
import { partiesOf } from './partiesOf.ts';
import type { Party } from './Party.ts';

const NAMESPACES_MAX = 12;

function changesIn(old: Cluster, next: Cluster, namespace: string): ReachChange[] {
  const both = [old, next].map((cluster) => partiesOf(cluster, namespace));
  const keys = (side: 'rows' | 'columns'): readonly string[] =>
    both.flatMap((parties) => parties[side].map(({ shown }) => shown.key));
  const also = { rows: keys('rows'), columns: keys('columns') };
  const was = partiesOf(old, namespace, also);
  const now = partiesOf(next, namespace, also);
  const same = (parties: readonly Party[], { shown: { key } }: Party): Party | undefined =>
    parties.find(({ shown }) => shown.key === key);
  return now.rows.flatMap((row) =>
    now.columns.flatMap((column) => {
      const [from, to] = [same(was.rows, row), same(was.columns, column)];
      const before = from && to && cellOf(from, to);
      const after = cellOf(row, column);
      const isSame = JSON.stringify(before ?? { passage: 'open' }) === JSON.stringify(after);
      return isSame ? [] : [{ from: row.shown, to: column.shown, before, after }];
    }),
  );
}

/** Returns the cells that differ between two clusters, in the Namespaces that have policies. */
export function reachChanges(before: Cluster, after: Cluster): readonly ReachChanges[] {
  const policies = [before, after].flatMap((c) => storedObjects(c).list('networkpolicies'));
  return [...new Set(policies.map((policy) => policy.metadata?.namespace ?? ''))]
    .slice(0, NAMESPACES_MAX)
    .map((namespace) => ({ namespace, changes: changesIn(before, after, namespace) }))
    .filter(({ changes }) => changes.length > 0);
}
