import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';

/** Returns whether all Services are those that a new cluster has. */
export function hasOnlyBuiltIn({ large, objects }: ClusterView): boolean {
  if (large) return false;
  return Object.values(objects).every(
    ({ kind, namespace, name }) =>
      kind !== 'Service' || isSystem(namespace) || name === 'kubernetes',
  );
}
