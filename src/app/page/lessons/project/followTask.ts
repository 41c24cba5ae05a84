import type { Attempt, TaskStatus } from '../../../../lessons/Attempt.ts';
import { fill } from '../../../../lessons/variables.ts';
import { setEarlierTexts } from '../../../base/stores/leftoverStore.ts';
import { setProjectAddress } from '../../../base/stores/lessonStore.ts';

/** Tells the editor and the browser what they need to know about the task of a writing lesson. */
export function followTask(attempt: Attempt | undefined, status: TaskStatus | undefined): void {
  const tasks = attempt?.lesson.project ? attempt.lesson.tasks : [];
  const { index = 0, vars = {} } = status ?? {};
  const next =
    tasks.slice(index).find(({ visit }) => visit) ?? tasks.findLast(({ visit }) => visit);
  setProjectAddress(fill(next?.visit ?? '', vars));
  setEarlierTexts(
    (attempt?.recordOf(index)?.stages ?? []).flatMap((files) => Object.values(files)),
  );
}
