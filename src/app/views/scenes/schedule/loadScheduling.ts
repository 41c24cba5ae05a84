import type { SchedulingQuestion } from '../../../../protocol/scheduling.ts';
import type { Scene } from '../../../base/stores/Scene.ts';

/** Loads the scene of a decision; with `brief`, only its Pods' flight. */
export async function loadScheduling(
  question: SchedulingQuestion,
  brief = false,
): Promise<Scene | undefined> {
  const { loadScene } = await import('./loadScene.tsx');
  return loadScene(question, brief);
}
