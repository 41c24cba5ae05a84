import { shortPodName } from '../../../../protocol/podName.ts';
import type { ShownPod } from '../../../../protocol/scheduling.ts';
import type { DrawnPod } from '../../../base/draw/things.ts';
import { shortName } from '../../../base/kit/shortName.ts';

/** Returns a Pod's name without its namespace. */
export function podName({ key }: ShownPod): string {
  return key.slice(key.indexOf('/') + 1);
}

/** Returns the name that a Pod has on the map, in at most `most` characters. */
export function shownName(pod: ShownPod, most: number): string {
  return shortName(shortPodName(podName(pod), pod.workload), most);
}

/** Returns a Pod's namespace. */
export function namespaceIn({ key }: ShownPod): string {
  return key.slice(0, key.indexOf('/'));
}

/** Returns a Pod as it is drawn. A decision does not record the states of other Pods. */
export function drawnPod(pod: ShownPod): DrawnPod {
  return { namespace: namespaceIn(pod), name: podName(pod), workload: pod.workload };
}
