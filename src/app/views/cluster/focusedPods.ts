import { parseKey } from '../../../protocol/keys.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import type { ClusterFields } from './traits.ts';

/** Returns whether a Pod is named by a focus: through its workload, or through the node that runs it. */
export function isInFocus(pod: PodRow, focus: readonly string[]): boolean {
  return focus.some((key) =>
    key === `Node/${pod.node}`
      ? !pod.hasEnded
      : parseKey(key).fullName === `${pod.namespace}/${pod.workload}`,
  );
}

/** Returns a picture's focus if the map draws only its Pods, and counts the others. */
export function narrowingFocus({ show, focus }: ClusterFields): readonly string[] | undefined {
  // What happens to a node can move the Pods of any workload.
  return show === 'workers' && !focus?.some((key) => key.startsWith('Node/')) ? focus : undefined;
}
