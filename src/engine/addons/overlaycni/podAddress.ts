import type { Pod } from '../../api/core/pod/fields.ts';
import { sameLabels } from '../../api/helpers/labelSelector.ts';

/** Annotation with a Pod's address. */
export const POD_IP = 'overlay-cni/podIP';
/** Annotation with its uid, so that a copy of the Pod does not inherit the address. */
export const POD_UID = 'overlay-cni/podUID';

function addressOf({ metadata, status }: Pod): string | undefined {
  const { annotations, uid } = metadata!;
  return status?.podIP || (annotations?.[POD_UID] === uid ? annotations?.[POD_IP] : undefined);
}

/** Returns a Pod with the announced address in its status. */
export function withAddress(pod: Pod): Pod {
  const podIP = addressOf(pod);
  return podIP && !pod.status?.podIP ? { ...pod, status: { ...pod.status, podIP } } : pod;
}

/** Returns whether an update of a Pod can change the policy tables. */
export function changesTables(old: Pod, now: Pod): boolean {
  return (
    addressOf(old) !== addressOf(now) ||
    old.status?.phase !== now.status?.phase ||
    !sameLabels(old, now)
  );
}
