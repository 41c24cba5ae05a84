import type { TaskColumn } from '../../../../lessons/class/classTable.ts';
import type { Text } from '../../../../lessons/Lesson.ts';
import { fill } from '../../../../lessons/variables.ts';
import { findLesson, taskKeys } from '../../curriculum/catalogue.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';

const NAME_MAX = 70;

/** Returns the conditions of a task, or else its first sentence; its id if this browser does not have the lesson. */
export function taskName({ key, course, lesson }: TaskColumn): string {
  const entry = findLesson(lesson.id, course.id);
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
