import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useNamedNamespace } from '../../../base/stores/lessonStore.ts';
import { selectionOfKey } from '../../../base/stores/findSelection.ts';
import { namespaceKey } from './layout/keys.ts';

/** Returns the Namespace that a lesson's task is about while it exists, or ''. It has a frame even if it is empty. */
export function useTaskNamespace(): string {
  const name = useNamedNamespace();
  return useCluster((s) => (name && selectionOfKey(namespaceKey(name), s) ? name : ''));
}
