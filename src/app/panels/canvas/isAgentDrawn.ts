import type { ClusterView } from '../../base/stores/ClusterView.ts';

/**
 * Returns whether a node's agent has a station. Until the cluster has answered, all are expected.
 * A `folded` agent has one only while it fails, or is down on a machine that runs.
 */
export function isAgentDrawn(cluster: ClusterView, id: string, folded: boolean): boolean {
  const row = cluster.components[id];
  if (row?.symptom) return true;
  if (folded) return row?.state === 'down' && cluster.nodes[row.machine]?.powered === true;
  return row !== undefined || cluster.machines.length === 0;
}
