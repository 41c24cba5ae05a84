import type { StatefulSet } from '../../api/apps/statefulset/fields.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistentvolumeclaim/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { OwnerReference } from '../../api/meta/ObjectMeta.ts';
import { newControllerRef } from '../common/controllerRef.ts';
import { ordinalOf, startOf } from './identity.ts';

function ownerOf(set: StatefulSet, pod: Pod): StatefulSet | Pod | undefined {
  const { whenScaled, whenDeleted } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
  const index = ordinalOf(set, pod) - startOf(set);
  const isSurplus = index < 0 || index >= (set.spec?.replicas ?? 0);
  if (whenScaled === 'Delete' && isSurplus) return { ...pod, apiVersion: 'v1', kind: 'Pod' };
  return whenDeleted === 'Delete' ? set : undefined;
}

/**
 * Returns a claim with the owner that the retention policy gives it, or undefined when it has that
 * owner. The garbage collector then deletes it with its Pod or with the set.
 * Models: stateful_set_utils.go updateClaimOwnerRefForSetAndPod
 */
export function withPolicyOwner(
  claim: PersistentVolumeClaim,
  set: StatefulSet,
  pod: Pod,
): PersistentVolumeClaim | undefined {
  const all = claim.metadata?.ownerReferences ?? [];
  const isOwn = ({ uid }: OwnerReference): boolean =>
    uid === set.metadata?.uid || uid === pod.metadata?.uid;
  const others = all.filter((ref) => !isOwn(ref));
  const owner = others.some((ref) => ref.controller) ? undefined : ownerOf(set, pod);
  if (all.find(isOwn)?.uid === owner?.metadata?.uid) return undefined;
  const ownerReferences = owner ? [...others, newControllerRef(owner)] : others;
  return { ...claim, metadata: { ...claim.metadata, ownerReferences } };
}

/** Returns whether a claim is about to be deleted, so that a new Pod must wait. Models: PodClaimIsStale */
export function isStale({ metadata }: PersistentVolumeClaim, pod: Pod): boolean {
  const isOfOldPod = metadata?.ownerReferences?.some(
    (ref) => ref.kind === 'Pod' && ref.name === pod.metadata?.name,
  );
  return isOfOldPod === true || metadata?.deletionTimestamp !== undefined;
}
