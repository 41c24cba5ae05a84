import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import { itemKeyOf } from '../curriculum/bar/itemKey.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { DRAFT } from '../curriculum/catalogue.ts';

/** Returns the key of a lesson as an item. A draft has none, even if it is a copy of a built-in lesson. */
export function lessonKey({ course, lesson: { id } }: Entry): string {
  if (course === DRAFT) return '';
  return itemKeyOf('lesson', course.startsWith(OWN) ? `${course.slice(OWN.length)}/${id}` : id);
}
