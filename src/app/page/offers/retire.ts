import type { PodRow } from '../../../protocol/rows.ts';
import { summarize } from '../../base/stores/summarize.ts';
import { namespaceFlag } from '../../panels/editor/change/findObject.ts';
import { noteCommand } from '../../panels/editor/apply/commandNote.ts';
import { deleteAtOnce } from '../../panels/editor/apply/deleteAtOnce.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { FIRST_FILE, useEditor } from '../../base/stores/editorStore.ts';
import type { Beat } from '../../base/stores/Scene.ts';
import { quiet } from './onQuiet.ts';

const REPLICAS = 3;

/** The caption in place of the hops of the deletion. */
const RETIRES: Beat = {
  name: 'offers:three',
  caption: 'offers:retire',
  params: {},
  ms: 0,
  result: 'good',
};

function runsBeside({ namespace, uid }: PodRow): number {
  return [...readCluster().pods.values()].filter(
    (p) =>
      p.namespace === namespace &&
      p.uid !== uid &&
      p.labels['app'] === 'nginx' &&
      p.class === 'good',
  ).length;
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
  const remove = summarize('offers', RETIRES);
  try {
    await quiet();
    if (!isWanted()) return false;
    const keys = [`Pod/${single.namespace}/${single.name}`];
    const flag = namespaceFlag(FIRST_FILE.text, keys[0]);
    noteCommand(`kubectl delete pod ${single.name}${flag} --force`, 'offers:retire.why');
    const { signal } = new AbortController();
    await session.together(() => deleteAtOnce(FIRST_FILE.text, keys, signal), true);
    await quiet();
    return true;
  } finally {
    remove();
  }
}
