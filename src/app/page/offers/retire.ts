import type { PodRow } from '../../../protocol/rows.ts';
import { noteCommand } from '../../panels/editor/commandNote.ts';
import { deleteAtOnce } from '../../panels/editor/deleteAtOnce.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { FIRST_FILE, useEditor } from '../../base/stores/editorStore.ts';
import type { PinnedScene } from '../../base/stores/Scene.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { quiet } from './onQuiet.ts';

const REPLICAS = 3;

function runsBeside({ namespace, uid }: PodRow): number {
  return [...readCluster().pods.values()].filter(
    (p) =>
      p.namespace === namespace &&
      p.uid !== uid &&
      p.labels['app'] === 'nginx' &&
      p.class === 'good',
  ).length;
}

/** Shows one caption in place of the hops of the deletion. Returns the function that removes it. */
function explain(): () => void {
  const remove = (): void => {
    if (useScene.getState().scene === scene) director.scenes.unpin();
  };
  const scene: PinnedScene = {
    kind: 'offers',
    beats: [{ name: 'offers:three', caption: 'offers:retire', params: {}, ms: 0, result: 'good' }],
    onNext: remove,
  };
  if (!director.scenes.pinned) director.pin(scene);
  return remove;
}

/**
 * Deletes the single Pod once the Pods of the Deployment that was just applied run. The Deployment
 * does not adopt it, because it lacks the `pod-template-hash`. Another Apply or Undo leaves it.
 */
export async function retire(single: PodRow): Promise<boolean> {
  const { applied } = useEditor.getState();
  const isWanted = (): boolean => useEditor.getState().applied === applied;
  do await quiet();
  while (isWanted() && runsBeside(single) < REPLICAS);
  if (!isWanted()) return false;
  const remove = explain();
  try {
    await quiet();
    if (!isWanted()) return false;
    noteCommand(`kubectl delete pod ${single.name} --force`, 'offers:retire.why');
    const keys = [`Pod/${single.namespace}/${single.name}`];
    const { signal } = new AbortController();
    await session.together(() => deleteAtOnce(FIRST_FILE.text, keys, signal), true);
    await quiet();
    return true;
  } finally {
    remove();
  }
}
