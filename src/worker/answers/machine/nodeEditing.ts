import type { Hardware } from '../../../engine/api/ClusterConfig.ts';
import type { NodeEdit } from '../../../engine/api/nodes/NodeEdit.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { editsToFit } from '../../../engine/scheduler/why/editsToFit.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';

/** The number of Pending Pods that are tried. */
const PODS_MAX = 5;

/** What the node editor needs besides the node's row. */
interface NodeEditing extends Hardware {
  /** The name of a Pending Pod, and the edits that together make it fit. */
  readonly fit?: { readonly pod: string; readonly edits: readonly NodeEdit[] };
}

function fitOn(cluster: Cluster, name: string): NodeEditing['fit'] {
  const scheduler = schedulerOf(cluster);
  if (!scheduler) return undefined;
  // A Pod without a decision has not been tried, for example because it has a scheduling gate.
  const refused = scheduler.queue.state.pods.keys().filter((key) => scheduler.decision(key));
  for (const info of refused.slice(0, PODS_MAX).flatMap((key) => scheduler.info(key) ?? [])) {
    const edits = editsToFit(scheduler.whySource, info, name);
    if (edits.length > 0) return { pod: info.pod.metadata?.name ?? '', edits };
  }
  return undefined;
}

/** Handles `nodeEditing`. */
export function nodeEditing(cluster: Cluster, name: string): NodeEditing | undefined {
  const runtime = cluster.runtimes.find(({ machine }) => machine === name);
  if (!runtime) return undefined;
  const { cpu, memory } = runtime.containerd.cgroups.hardware;
  return { cpu, memory, fit: fitOn(cluster, name) };
}
