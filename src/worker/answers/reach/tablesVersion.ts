import type { Cluster } from '../../../engine/Cluster.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';

const known = new WeakMap<Cluster, { readonly tables: readonly unknown[]; readonly n: number }>();

/** Returns a number that changes with the policy table of any node. */
export function tablesVersion({ cluster, machines }: ClusterIndex): number {
  const tables = machines.map((m) => cluster.fabric.byName(m.name)?.firewall.state.table);
  const last = known.get(cluster) ?? { tables: [], n: 0 };
  if (tables.every((table, i) => table === last.tables[i])) return last.n;
  known.set(cluster, { tables, n: last.n + 1 });
  return last.n + 1;
}
