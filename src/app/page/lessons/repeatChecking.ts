import type { Attempt, TaskStatus } from '../../../course/lessons/Attempt.ts';
import { type Asking, repeatAsking } from '../../base/session/repeatAsking.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { readTime } from '../../base/stores/timeStore.ts';

/** The pause between two checks is three times as long as a check took, within these bounds, ms. */
const restMs = (tookMs: number): number => Math.min(Math.max(250, 3 * tookMs), 1500);

/** Checks the task whenever the cluster or the files have changed, and while it awaits time. */
export function repeatChecking(attempt: Attempt, take: (status: TaskStatus) => void): Asking {
  let checkedFiles = useEditor.getState();
  const check = (): Promise<TaskStatus> => {
    checkedFiles = useEditor.getState();
    return attempt.check(readTime().now);
  };
  return repeatAsking(check, take, {
    // The commands of a check run on the thread in which the learner types.
    restMs: attempt.lesson.project ? 1000 : restMs,
    followsClock: () => attempt.awaitsTime || checkedFiles !== useEditor.getState(),
  });
}
