import type { ItemKind } from '../../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { findCourse, loadCourses } from '../courses.ts';
import { itemSource } from '../itemSource.ts';
import { findPosition } from './findPosition.ts';
import { itemKeyOf } from './itemKey.ts';

/** Returns the file of the item that a URL names as `COURSE/ID`, if this browser has that course. */
export async function ownItemSource(kind: ItemKind, name: string): Promise<string | undefined> {
  await loadCourses();
  const course = findCourse(OWN + name.split('/')[0]!);
  const position = course && findPosition([course], itemKeyOf(kind, name));
  return position && itemSource(position.course, position.item);
}
