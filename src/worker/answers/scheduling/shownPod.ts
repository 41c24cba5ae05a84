import type { PodRef } from '../../../engine/scheduler/why/Finding.ts';
import type { ShownPod } from '../../../protocol/scheduling.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { workloadName } from '../../read/workloadOf.ts';

/** Adds the name of its workload to a Pod. One that no longer exists has its own name. */
export function shownPod(objects: StoredObjects, pod: PodRef): ShownPod {
  const stored = objects.source.entry('pods', pod.key)?.object;
  return { ...pod, workload: stored ? workloadName(objects, stored) : pod.key.split('/')[1]! };
}
