import type { Cluster } from '../../../engine/Cluster.ts';
import type { ReachCase, ReachMatrix, ReachPair } from '../../../protocol/reach.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { casesOf } from './casesOf.ts';
import { cellOf } from './cellOf.ts';
import type { Parties } from './partiesOf.ts';
import { partiesOf } from './partiesOf.ts';

interface Known {
  readonly inputs: readonly unknown[];
  readonly parties: Parties;
  readonly matrix: ReachMatrix;
}

/** The last matrix of each cluster. The page asks for it every second. */
const known = new WeakMap<Cluster, Known>();

function current(cluster: Cluster, namespace: string): Known {
  const { version, internals } = ClusterIndex.of(sourceOf(cluster));
  const inputs = [namespace, version, internals?.socketsVersion(), internals?.tablesVersion()];
  const last = known.get(cluster);
  if (last && inputs.every((input, i) => input === last.inputs[i])) return last;
  const parties = partiesOf(cluster, namespace);
  const { rows, columns, omitted } = parties;
  const matrix = {
    rows: rows.map((row) => row.shown),
    columns: columns.map((column) => column.shown),
    cells: rows.map((row) => columns.map((column) => cellOf(row, column))),
    omitted,
  };
  const fresh = { inputs, parties, matrix };
  known.set(cluster, fresh);
  return fresh;
}

/** Returns who may talk in a Namespace, from the policy tables in the kernels. Nothing is sent. */
export function reachMatrix(cluster: Cluster, namespace: string): ReachMatrix {
  return current(cluster, namespace).matrix;
}

/** Explains a cell. The list is empty if its row or column is gone. */
export function reachCases(cluster: Cluster, pair: ReachPair): readonly ReachCase[] {
  const { rows, columns } = current(cluster, pair.namespace).parties;
  const row = rows.find(({ shown }) => shown.key === pair.from);
  const column = columns.find(({ shown }) => shown.key === pair.to);
  return row && column ? casesOf(storedObjects(cluster), row, column) : [];
}
