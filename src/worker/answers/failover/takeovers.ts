import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { prefixEnd, prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Takeover, WaitingPod } from '../../../protocol/failover.ts';
import { TAKEOVER_SPAN_US } from '../../../protocol/failover.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import type { Run } from '../../run/Run.ts';
import { LeaseRecorder } from './LeaseRecorder.ts';
import { replayAround, stepProcess } from './replayAround.ts';
import { StoredObjects } from '../../read/StoredObjects.ts';
import { workloadName } from '../../read/workloadOf.ts';
import { EtcdSource } from '../../simulated/EtcdSource.ts';

/** How long before a takeover the replay begins, and how long the new leader may work after it. */
const BEFORE_US = 32 * SECOND;
const AFTER_US = 3 * SECOND;

function storedPods(c: Cluster): readonly Pod[] {
  const pods: Pod[] = [];
  const prefix = prefixOf('pods', '');
  newestMember(c).state.kvs.range(prefix, prefixEnd(prefix), (kv) => {
    pods.push(kv.value as Pod);
  });
  return pods;
}

/** Returns whether a Pod has no node, and no scheduler has tried to find one. */
function isUnseen({ spec, status }: Pod): boolean {
  return !spec?.nodeName && !status?.conditions?.some((c) => c.type === 'PodScheduled');
}

function waitingPod(
  pod: Pod,
  placed: ReadonlySet<string | undefined>,
  objects: StoredObjects,
): WaitingPod {
  const { uid = '', namespace = '', name = '', creationTimestamp } = pod.metadata ?? {};
  const createdAt = parseRfc3339(creationTimestamp ?? '') ?? 0;
  const workload = workloadName(objects, { ...pod, kind: 'Pod' });
  return { uid, namespace, name, workload, createdAt, placed: placed.has(uid) };
}

/** Replays the takeovers at a time or soon after it on a copy of the cluster; the scheduler's first. */
export function takeovers(run: Run, { at }: { readonly at: number }): readonly Takeover[] {
  const copy = replayAround(run, at - BEFORE_US, at);
  const { cluster } = copy;
  const recorders = [
    new LeaseRecorder(cluster, 'kube-scheduler', cluster.schedulers),
    new LeaseRecorder(cluster, 'kube-controller-manager', cluster.controllerManagers),
  ];
  const found: (Omit<Takeover, 'waiting'> | undefined)[] = [];
  let unseen: readonly Pod[] = [];
  while (stepProcess(copy, at + TAKEOVER_SPAN_US + AFTER_US)) {
    const { now } = cluster.sim;
    for (const [i, recorder] of recorders.entries()) {
      const takeover = recorder.read();
      if (!takeover || found[i] || now < at || now > at + TAKEOVER_SPAN_US) continue;
      found[i] = takeover;
      if (i === 0) unseen = storedPods(cluster).filter(isUnseen);
    }
  }
  const bound = storedPods(cluster).filter((p) => p.spec?.nodeName);
  const placed = new Set(bound.map((p) => p.metadata?.uid));
  const objects = new StoredObjects(new EtcdSource(cluster));
  const waiting = unseen.map((p) => waitingPod(p, placed, objects));
  return found.flatMap((t, i) => (t ? [{ ...t, waiting: i === 0 ? waiting : [] }] : []));
}
