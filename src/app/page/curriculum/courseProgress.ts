import type { Progress } from '../../../lessons/Progress.ts';
import { mergeProgress } from '../../../lessons/Progress.ts';
import { setProgress, useProgress } from './progress.ts';

type Tasks = Pick<Progress, 'done' | 'helped'>;

function mapTasks({ done, helped }: Tasks, change: (tasks: string[]) => string[]): Tasks {
  return { done: change(done), helped: change(helped) };
}

/** Returns a learner's tasks under the new keys of their courses. `keys` maps old keys to new ones. */
export function withCourseKeys(progress: Tasks, keys: ReadonlyMap<string, string>): Tasks {
  return mapTasks(progress, (tasks) =>
    tasks.map((task) => task.replace(/^[^/]+(?=\/)/, (key) => keys.get(key) ?? key)),
  );
}

/** Adds the progress in one added course to that in another. Returns a function that undoes this. */
export function moveProgress(from: string, to: string): () => void {
  const before = useProgress.getState();
  const combine = (own: Tasks, added: Tasks): void =>
    setProgress(mergeProgress({ ...useProgress.getState(), ...own }, added));
  const isMoving = (task: string): boolean => task.startsWith(`${from}/`);
  const moving = mapTasks(before, (tasks) => tasks.filter(isMoving));
  const staying = mapTasks(before, (tasks) => tasks.filter((task) => !isMoving(task)));
  combine(staying, withCourseKeys(moving, new Map([[from, to]])));
  const merged = useProgress.getState();
  return () => {
    const now = useProgress.getState();
    // What the learner has done since belongs to the course that moves back.
    const since = mapTasks(now, (tasks) => tasks.filter((task) => !merged.done.includes(task)));
    combine(
      { done: before.done, helped: before.helped },
      withCourseKeys(since, new Map([[to, from]])),
    );
  };
}
