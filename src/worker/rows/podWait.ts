import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { KubeletActor } from '../../engine/kubelet/KubeletActor.ts';
import type { Containerd } from '../../engine/runtime/Containerd.ts';
import { parseRfc3339 } from '../../engine/sim/rfc3339.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { PodWait } from '../../protocol/rows.ts';
import { uidOnNode } from '../../engine/api/core/pod/mirror.ts';

/** The kubelet and runtime of a Pod's node. */
export interface Worksite {
  readonly kubelet: KubeletActor;
  readonly runtime: Containerd;
}

/** Returns the kubelet and runtime of the machine with this index. */
export function worksiteOf({ kubelets, runtimes }: Cluster, machine = -1): Worksite | undefined {
  const kubelet = kubelets[machine];
  const runtime = runtimes[machine]?.containerd;
  return kubelet && runtime && { kubelet, runtime };
}

const NO_IMAGE = { image: '', bytes: 0 };

function grace(pod: Pod): PodWait | null {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata ?? {};
  const until = parseRfc3339(deletionTimestamp ?? '');
  if (until === undefined || deletionGracePeriodSeconds === 0) return null;
  return { what: 'grace', from: until - deletionGracePeriodSeconds * SECOND, until, ...NO_IMAGE };
}

function ended(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

/**
 * Returns a Pod's current wait with its start and end. Back-offs and pulls are read from the
 * kubelet and runtime, since no API object has them. The page checks whether it has expired.
 */
export function podWait(pod: Pod, site: Worksite | undefined): PodWait | null {
  if (pod.metadata?.deletionTimestamp !== undefined) return grace(pod);
  if (!site?.kubelet.up || ended(pod)) return null;
  const uid = uidOnNode(pod);
  const pull = site.runtime.state.pulls.get(uid);
  if (pull) {
    return { what: 'pull', ...pull };
  }
  const { restart, pull: failed } = site.kubelet.kubelet.backOffs(uid);
  if (restart.until > failed.until) return { what: 'restart', ...restart, ...NO_IMAGE };
  return failed.until > 0 ? { what: 'retry', ...failed, ...NO_IMAGE } : null;
}
