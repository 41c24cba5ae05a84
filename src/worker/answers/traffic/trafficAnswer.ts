import type { Cluster } from '../../../engine/Cluster.ts';
import type { TrafficAnswer } from '../../../protocol/networkAnswers.ts';

/** Returns the result of a `traffic` command; undefined while it runs. */
export function trafficAnswer(cluster: Cluster, root: number): TrafficAnswer | undefined {
  const r = cluster.traffic.result(root);
  if (!r) return undefined;
  const { stdout, stderr, exit } = r.output;
  const { outcome, ip, resolvedUs, connectedUs, totalUs } = r.finding;
  return { stdout, stderr, exit, outcome, ip, resolvedUs, connectedUs, totalUs };
}
