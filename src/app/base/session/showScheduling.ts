import type { PodRow } from '../../../protocol/rows.ts';
import type { SchedulingQuestion } from '../../../protocol/scheduling.ts';
import { director } from '../stores/Director.ts';
import { useCausesHidden } from '../stores/lessonStore.ts';
import type { Scene } from '../stores/Scene.ts';

/** Loads the scene of a decision; with `brief`, only its Pods' flight. */
export async function loadScheduling(
  question: SchedulingQuestion,
  brief = false,
): Promise<Scene | undefined> {
  const { loadScene } = await import('../../views/scenes/schedule/loadScene.tsx');
  return loadScene(question, brief);
}

/** Opens the scene of a Pod's last decision: at its start if the Pod has a node, else at its result. */
export function showScheduling({ namespace, name, node }: PodRow): void {
  if (useCausesHidden.getState()) return;
  director.scenes.open(() => loadScheduling({ key: `${namespace}/${name}` }), node === '' ? -1 : 0);
}
