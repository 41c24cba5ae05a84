import type { Attempt, TaskStatus } from '../../../../lessons/Attempt.ts';
import { fill } from '../../../../lessons/variables.ts';
import { endDraft } from '../../../base/stores/draftStore.ts';
import { setEarlierTexts } from '../../../base/stores/leftoverStore.ts';
import { setProjectAddress, useProject } from '../../../base/stores/lessonStore.ts';

/** Tells the editor and the browser what they need to know about the task of a writing lesson. */
export function followTask(attempt: Attempt | undefined, status: TaskStatus | undefined): void {
  // The cluster is about to be replaced, and a draft's copy goes with it.
  if (!status && useProject.getState()) endDraft();
  const tasks = attempt?.lesson.project ? attempt.lesson.tasks : [];
  const { index = 0, vars = {} } = status ?? {};
  const next =
    tasks.slice(index).find(({ visit }) => visit) ?? tasks.findLast(({ visit }) => visit);
  setProjectAddress(fill(next?.visit ?? '', vars));
  setEarlierTexts(
    (attempt?.recordOf(index)?.stages ?? []).flatMap((files) => Object.values(files)),
  );
}
