import type { TaskStatus } from '../../../course/lessons/Attempt.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { DRAFT, taskKeys } from '../curriculum/catalogue.ts';
import { addProgress } from '../curriculum/progress.ts';
import { lessonKey } from './lessonKey.ts';
import { passExamTask, usePlayer } from './playerStore.ts';

/** Counts a finished task for the exam, or else for the learner's progress. */
export function recordDone(entry: Entry, { index, observed }: TaskStatus): void {
  const { exam, helped, firstGuesses } = usePlayer.getState();
  const chosen = firstGuesses[index];
  const question = `${lessonKey(entry)}.${entry.lesson.tasks[index]!.id}`;
  const guesses =
    chosen === undefined ? {} : { [question]: { chosen, result: observed || undefined } };
  const done = [taskKeys(entry)[index]!];
  if (exam) passExamTask(exam, entry.lesson.id);
  else if (entry.course !== DRAFT)
    addProgress({ done, helped: helped.includes(index) ? done : [], guesses });
}
