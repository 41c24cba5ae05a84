import { Prng } from '../engine/sim/Prng.ts';
import type { Course } from './Lesson.ts';

/** Number of tasks in an exam, and its time in minutes. */
export const EXAM = { tasks: 10, minutes: 30 } as const;

/** A task of a lesson, by their ids. */
export interface ExamTask {
  readonly lesson: string;
  readonly task: string;
}

/** Draws tasks with `exam: true` from the courses in turn, at most one of each lesson. */
export function drawExam(courses: readonly Course[], seed: number): readonly ExamTask[] {
  const random = new Prng(seed);
  const pools = courses.map((c) => c.lessons.filter((l) => l.tasks.some((t) => t.exam)));
  const drawn: ExamTask[] = [];
  while (pools.some((pool) => pool.length > 0)) {
    for (const pool of pools.filter((p) => p.length > 0)) {
      const lesson = pool.splice(random.int(pool.length), 1)[0]!;
      const tasks = lesson.tasks.filter((t) => t.exam);
      drawn.push({ lesson: lesson.id, task: tasks[random.int(tasks.length)]!.id });
    }
  }
  return drawn.slice(0, EXAM.tasks);
}
