import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { DRAFT } from '../../curriculum/catalogue.ts';

/** Returns whether a slow check can be its author's mistake. In a built-in lesson it only means a busy computer. */
export function mayNeverEnd(course: string): boolean {
  return course === DRAFT || course.startsWith(OWN);
}
