import type { Attempt, TaskStatus } from '../../../../course/lessons/Attempt.ts';
import { fill } from '../../../../course/lessons/variables.ts';
import { endDraft } from '../../../base/stores/draftStore.ts';
import { setEarlierTexts } from '../../../base/stores/leftoverStore.ts';
import {
  setProjectAddress,
  setTaskCompletion,
  useProject,
} from '../../../base/stores/lessonStore.ts';
import { usePlayer } from '../playerStore.ts';
import { earlierLessons } from './savedProject.ts';
import { imagesAskedFor, kindsWrittenIn } from './taskCompletion.ts';

/** Tells the editor and the browser what they need to know about the open task. */
export function followTask(attempt: Attempt | undefined, status: TaskStatus | undefined): void {
  // The cluster is about to be replaced, and a draft's copy goes with it.
  if (!status && useProject.getState()) endDraft();
  const tasks = attempt?.lesson.project ? attempt.lesson.tasks : [];
  const { index = 0, vars = {} } = status ?? {};
  const next =
    tasks.slice(index).find(({ visit }) => visit) ?? tasks.findLast(({ visit }) => visit);
  setProjectAddress(fill(next?.visit ?? '', vars));
  const { entry } = usePlayer.getState();
  const task = attempt?.lesson.tasks[index];
  setTaskCompletion({
    images: task ? imagesAskedFor(task) : [],
    kinds: kindsWrittenIn(task && entry ? earlierLessons(entry).map(({ lesson }) => lesson) : []),
  });
  setEarlierTexts(
    (attempt?.recordOf(index)?.stages ?? []).flatMap((files) => Object.values(files)),
  );
}
