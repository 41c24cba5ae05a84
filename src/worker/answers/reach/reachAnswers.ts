import type { Cluster } from '../../../engine/Cluster.ts';
import type { ReachCase, ReachMatrix, ReachPair } from '../../../protocol/reach.ts';
import { socketsVersion } from '../application/socketsOf.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { casesOf } from './casesOf.ts';
import { cellOf } from './cellOf.ts';
import type { Parties } from './partiesOf.ts';
import { partiesOf } from './partiesOf.ts';
import { tablesVersion } from './tablesVersion.ts';

interface Known {
  readonly inputs: readonly unknown[];
  readonly parties: Parties;
  readonly matrix: ReachMatrix;
}

/** The last matrix of each cluster. The page asks for it every second. */
const known = new WeakMap<Cluster, Known>();

function current(index: ClusterIndex, namespace: string): Known {
  const { cluster } = index;
  const inputs = [namespace, index.version, socketsVersion(index), tablesVersion(index)];
  const last = known.get(cluster);
  if (last && inputs.every((input, i) => input === last.inputs[i])) return last;
  const parties = partiesOf(index, namespace);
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
  return current(ClusterIndex.of(cluster), namespace).matrix;
}

/** Explains a cell. The list is empty if its row or column is gone. */
export function reachCases(cluster: Cluster, pair: ReachPair): readonly ReachCase[] {
  const index = ClusterIndex.of(cluster);
  const { rows, columns } = current(index, pair.namespace).parties;
  const row = rows.find(({ shown }) => shown.key === pair.from);
  const column = columns.find(({ shown }) => shown.key === pair.to);
  return row && column ? casesOf(index.objects, row, column) : [];
}
