import type { Cluster } from '../../engine/Cluster.ts';
import type { ControllerManager } from '../../engine/controllers/ControllerManager.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { isSystemNamespace } from '../../protocol/isSystemNamespace.ts';
import type { NodeWait } from '../../protocol/rows.ts';
import { isDisconnected } from './isDisconnected.ts';

function waitOf(manager: ControllerManager, node: string, isSilent: boolean): NodeWait | undefined {
  const { nodeLifecycle, taintEviction } = manager;
  const lostAt = isSilent ? nodeLifecycle.lostAt(node) : undefined;
  // The map leaves out the cluster's own Pods.
  const times = taintEviction
    .plannedOn(node)
    .flatMap(({ namespace, at }) => (isSystemNamespace(namespace) ? [] : at));
  const until = Math.min(...times);
  if (lostAt !== undefined && lostAt < until) return { what: 'notReady', until: lostAt };
  if (times.length === 0 || (!isSilent && nodeLifecycle.isTainted(node))) return undefined;
  return { what: 'eviction', until, count: times.filter((at) => at < until + SECOND).length };
}

/**
 * Returns what the controllers' timers will do next to each node, by its name. A kubelet that is back
 * is about to cancel the evictions that its silence has caused, so those are left out.
 */
export function nodeWaits(cluster: Cluster): ReadonlyMap<string, NodeWait> {
  const waits = new Map<string, NodeWait>();
  const manager = cluster.controllerManagers.find(({ up, state }) => up && state.working);
  if (!manager) return waits;
  const isEvicting = manager.taintEviction.state.planned.size > 0;
  for (const [i, { machine, up }] of cluster.kubelets.entries()) {
    const isSilent = !up || isDisconnected(cluster, i);
    const wait = (isSilent || isEvicting) && waitOf(manager, machine, isSilent);
    if (wait) waits.set(machine, wait);
  }
  return waits;
}
