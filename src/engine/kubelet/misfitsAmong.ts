import type { Pod } from '../api/core/pod/fields.ts';
import { parseRfc3339 } from '../sim/rfc3339.ts';
import type { OwnNode, Rejection } from './admission.ts';
import { lacking } from './admission.ts';
import { isCritical } from './EvictionManager.ts';

/** A running Pod for which its node no longer has room. */
export interface Misfit extends Rejection {
  readonly uid: string;
}

const createdAt = (pod: Pod): number => parseRfc3339(pod.metadata?.creationTimestamp ?? '') ?? 0;

/**
 * Admits a node's Pods again, oldest first, and returns those that lack CPU or memory. Critical
 * Pods always stay, since upstream preempts others for them. Models: HandlePodAdditions
 */
export function misfitsAmong(pods: readonly Pod[], { allocatable }: OwnNode): readonly Misfit[] {
  const admitted = pods.filter(isCritical);
  const others = pods.filter((pod) => !isCritical(pod));
  const misfits: Misfit[] = [];
  for (const pod of others.sort((a, b) => createdAt(a) - createdAt(b))) {
    const rejection = lacking(pod, admitted, allocatable);
    if (rejection?.reason === 'OutOfcpu' || rejection?.reason === 'OutOfmemory')
      misfits.push({ ...rejection, uid: pod.metadata!.uid! });
    else admitted.push(pod);
  }
  return misfits;
}
