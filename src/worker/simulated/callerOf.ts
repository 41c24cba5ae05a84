import type { Cluster } from '../../engine/Cluster.ts';
import type { Caller } from '../read/ObservedCall.ts';
import { objectKey } from '../read/StoredObjects.ts';
import { workloadOf } from '../read/workloadOf.ts';
import { storedObjects } from './EtcdSource.ts';

/** Returns a Pod of a machine with its workload, unless it is gone. */
export function callerOf(cluster: Cluster, machine: string, podUid: string): Caller | undefined {
  const runtime = cluster.runtimes.find((r) => r.machine === machine);
  const objects = storedObjects(cluster);
  const pod = objects.get(`Pod/${runtime?.containerd.state.pods.get(podUid)?.key}`);
  if (!pod) return undefined;
  const workload = workloadOf(objects, pod);
  const workloadUid = workload.metadata?.uid ?? '';
  return { pod: objectKey(pod), podUid, workload: objectKey(workload), workloadUid };
}
