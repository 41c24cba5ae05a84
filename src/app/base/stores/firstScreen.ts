import type { ClusterView } from './ClusterView.ts';
import { useCluster } from './clusterStore.ts';
import { activeFile, FIRST_FILE, useEditor } from './editorStore.ts';
import { isSystem } from './isSystem.ts';
import { usePuzzle } from './puzzleStore.ts';

/** Kinds that the user can make, and that a new cluster has only in its own namespaces. */
const OWN_KINDS = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
]);

function isUnused({ large, pods, objects }: ClusterView): boolean {
  if (large) return false;
  for (const pod of pods.values()) if (!isSystem(pod.namespace)) return false;
  return !Object.values(objects).some((o) => OWN_KINDS.has(o.kind) && !isSystem(o.namespace));
}

/** Is true before the first Apply, while the untouched nginx.yaml is in front of an unused cluster without a puzzle. */
export function useFirstScreen(): boolean {
  const untouched = useEditor(
    (s) => activeFile(s).text === FIRST_FILE.text && Object.keys(s.verdicts).length === 0,
  );
  const inPuzzle = usePuzzle((puzzle) => puzzle?.state === 'open');
  return useCluster((cluster) => untouched && !inPuzzle && isUnused(cluster));
}
