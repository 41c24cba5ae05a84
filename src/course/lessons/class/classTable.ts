import type { Outline } from '../Progress.ts';
import type { Student } from './Student.ts';

/** The most tasks of a table. */
export const TASKS_MAX = 500;

/** `stuck`: the task is open, and the one before it is done. */
export type TaskState = 'done' | 'helped' | 'stuck' | 'open';

/** A task with the state of each student, in the order of the class. */
export interface TaskColumn {
  readonly key: string;
  readonly course: Outline;
  readonly lesson: Outline['lessons'][number];
  /** Its number in the lesson, from 1. */
  readonly n: number;
  readonly states: readonly TaskState[];
  readonly counts: Readonly<Record<TaskState, number>>;
}

const tasksOf = (course: Outline): readonly string[] => course.lessons.flatMap((l) => l.tasks);

/** Returns courses for tasks that no outline has, with ids as titles, in the order in which they were done. */
function guessedOutlines(keys: readonly string[]): readonly Outline[] {
  const courses = new Map<string, Outline>();
  for (const key of keys) {
    const lessonId = key.split('.')[0]!;
    const id = lessonId.split('/')[0]!;
    const course = courses.get(id) ?? { id, title: id, lessons: [] };
    courses.set(id, course);
    const title = lessonId.split('/').at(-1)!;
    const lesson = course.lessons.find((l) => l.id === title);
    if (lesson) lesson.tasks.push(key);
    else course.lessons.push({ id: title, title, tasks: [key] });
  }
  return [...courses.values()];
}

/** Returns the courses that a student has begun: from the index, else from the files, else guessed. */
function begunCourses(students: readonly Student[], listed: readonly Outline[]): Outline[] {
  const furthestFirst = [...students].sort((a, b) => b.done.length - a.done.length);
  const left = new Set(furthestFirst.flatMap((s) => s.done));
  const known = [...listed, ...students.flatMap((s) => s.courses)].filter(
    (course) => tasksOf(course).filter((key) => left.delete(key)).length > 0,
  );
  return [...known, ...guessedOutlines([...left].slice(0, TASKS_MAX + 1))];
}

/** Returns the tasks of all courses that the class has begun; one more than `TASKS_MAX` at most. */
export function classTable(
  students: readonly Student[],
  listed: readonly Outline[],
): readonly TaskColumn[] {
  const sets = students.map((s) => ({ done: new Set(s.done), helped: new Set(s.helped) }));
  // Students may have different revisions of a course, which share most of their tasks.
  const shown = new Set<string>();
  const tasks = begunCourses(students, listed).flatMap((course) =>
    course.lessons.flatMap((lesson) =>
      lesson.tasks
        .map((key, i) => ({ key, course, lesson, n: i + 1 }))
        .filter(({ key }) => !shown.has(key) && shown.add(key)),
    ),
  );
  return tasks.slice(0, TASKS_MAX + 1).map((task, i) => {
    const before = tasks[i - 1]?.course === task.course ? tasks[i - 1] : undefined;
    // A lesson that nobody has begun was probably not assigned.
    const isBegun = sets.some(({ done }) => task.lesson.tasks.some((key) => done.has(key)));
    const states = sets.map(({ done, helped }): TaskState => {
      if (done.has(task.key)) return helped.has(task.key) ? 'helped' : 'done';
      return isBegun && before && done.has(before.key) ? 'stuck' : 'open';
    });
    const counts = { done: 0, helped: 0, stuck: 0, open: 0 };
    for (const state of states) counts[state]++;
    return { ...task, states, counts };
  });
}

/** Returns the three tasks at which most students stopped or needed the solution. */
export function hardestTasks(columns: readonly TaskColumn[]): readonly TaskColumn[] {
  const trouble = ({ counts }: TaskColumn): number => counts.stuck + counts.helped;
  return columns
    .filter((c) => trouble(c) > 0)
    .sort((a, b) => trouble(b) - trouble(a) || b.counts.stuck - a.counts.stuck)
    .slice(0, 3);
}
