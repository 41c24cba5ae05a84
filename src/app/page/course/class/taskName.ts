import type { TaskColumn } from '../../../../course/lessons/class/classTable.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import type { Text } from '../../../../course/lessons/Lesson.ts';
import { fill } from '../../../../course/lessons/variables.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { findLesson, taskKeys } from '../../curriculum/catalogue.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';

const NAME_MAX = 70;

/** Finds the lesson of a task. The key of a course's own task begins with that course. */
export function entryOf({ key, lesson }: TaskColumn): Entry | undefined {
  return findLesson(lesson.id, key.includes('/') ? OWN + key.split('/')[0]! : undefined);
}

/** Returns the conditions of a task, or else its first sentence; its id if this browser does not have the lesson. */
export function taskName(column: TaskColumn): string {
  const { key } = column;
  const entry = entryOf(column);
  const task = entry?.lesson.tasks[taskKeys(entry).indexOf(key)];
  if (!task) return key.slice(key.indexOf('.') + 1);
  const plain = (text: Text): string => fill(plainTitle(text), {}).replace(/\s+/g, ' ').trim();
  const labels = task.check.flatMap(({ label }) => (label ? plain(label) : []));
  const first = labels.join(' · ') || plain(task.text).split(/(?<=[.?!]) /)[0]!;
  return first.length > NAME_MAX ? `${first.slice(0, NAME_MAX).trimEnd()}…` : first;
}

/** Returns whether a course has its lesson's title, as that of a single lesson file has. */
export function repeatsTitle({ course, lesson }: TaskColumn): boolean {
  return course.lessons.length === 1 && plainTitle(course.title) === plainTitle(lesson.title);
}
