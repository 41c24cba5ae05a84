import { BUILT_IN_COURSE } from '../builtInSyllabus.ts';
import { useCourses, useCurrentCourse } from '../courses.ts';
import { useProgress } from '../progress.ts';
import type { Position } from './findPosition.ts';
import { findPosition } from './findPosition.ts';

/** Returns where an item is in the current course, or else in the built-in one, or else in any other. */
export function usePosition(itemKey: string): Position | undefined {
  const courses = [useCurrentCourse(), BUILT_IN_COURSE, ...useCourses()];
  const place = useProgress((progress) => progress.place);
  return findPosition(courses, itemKey, place);
}
