import { drawExam, EXAM } from '../../../course/lessons/drawExam.ts';
import type { ExamResult } from '../../../course/lessons/Progress.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { findLesson, listBuiltInCourses, listCourseOf } from '../curriculum/catalogue.ts';
import { showIndex } from '../curriculum/coursePage.ts';
import { leaveLesson, openLesson } from './player.ts';
import { usePlayer } from './playerStore.ts';
import { addProgress } from '../curriculum/progress.ts';

/** Returns the real seconds that are left of an exam. */
export function secondsLeft({ begun }: ExamResult): number {
  return Math.max(0, EXAM.minutes * 60 - Math.floor((Date.now() - begun) / 1000));
}

/** Opens the n-th task of an exam on a clean cluster. */
export async function openExamTask(exam: ExamResult, n: number): Promise<void> {
  const { lesson, task } = exam.tasks[n]!;
  await fetchClicked(() => listCourseOf(lesson));
  const entry = findLesson(lesson);
  if (entry)
    await openLesson(
      entry,
      entry.lesson.tasks.findIndex((t) => t.id === task),
      exam,
    );
}

/** Draws an exam and starts its clock. */
export async function startExam(seed: number): Promise<void> {
  const all = await fetchClicked(() => import('../../../course/lessons/builtInCourses.ts'));
  if (!all) return;
  listBuiltInCourses(all.BUILT_IN_COURSES);
  const tasks = drawExam(all.BUILT_IN_COURSES, seed).map((t) => ({ ...t, passed: false }));
  return openExamTask({ seed, begun: Date.now(), seconds: 0, tasks }, 0);
}

/** Ends the exam, stores its result and shows it. */
export async function finishExam(): Promise<void> {
  const { exam } = usePlayer.getState();
  if (!exam) return;
  addProgress({ exams: [{ ...exam, seconds: EXAM.minutes * 60 - secondsLeft(exam) }] });
  await leaveLesson();
  showIndex('exam');
}

let stopClock: (() => void) | undefined;

// The time also runs out while the course page covers the task.
usePlayer.subscribe(({ exam }, was) => {
  if (exam === was.exam) return;
  stopClock?.();
  if (!exam) return;
  stopClock = pageClock.every(500, () => {
    if (secondsLeft(usePlayer.getState().exam!) === 0) void finishExam();
  });
});
