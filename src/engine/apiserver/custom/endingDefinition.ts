import type { Definition } from '../../api/apiextensions/customresourcedefinition/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';

/** Finalizer that keeps a definition until all its objects are deleted. */
export const CLEANUP = 'customresourcecleanup.apiextensions.k8s.io';

/**
 * Marks a deleted definition as terminating, so that its objects are deleted first.
 * Models: customresourcedefinition/etcd.go Delete
 */
export function endingDefinition(d: Definition, now: SimTime): Definition {
  const time = rfc3339(now);
  const { finalizers = [], ...metadata } = d.metadata ?? {};
  const condition = {
    type: 'Terminating',
    status: 'True',
    lastTransitionTime: time,
    reason: 'InstanceDeletionPending',
    message:
      'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
  };
  return {
    ...d,
    metadata: {
      ...metadata,
      deletionTimestamp: time,
      finalizers: finalizers.includes(CLEANUP) ? finalizers : [...finalizers, CLEANUP],
    },
    status: { ...d.status, conditions: [...(d.status?.conditions ?? []), condition] },
  };
}
