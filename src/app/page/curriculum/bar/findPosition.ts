import type {
  CourseChapter,
  CourseItem,
  Syllabus,
} from '../../../../course/lessons/course/Syllabus.ts';
import { MAIN_PHASES, PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import type { Progress } from '../../../../course/lessons/Progress.ts';

/** Where an item is in a course. */
export interface Position {
  readonly course: Syllabus;
  readonly chapter: CourseChapter;
  readonly item: CourseItem;
}

/** Returns the first phase of a chapter that has an item, or undefined if the item is optional. */
export function phaseOf(
  chapter: CourseChapter,
  item: CourseItem,
): (typeof MAIN_PHASES)[number] | undefined {
  return MAIN_PHASES.find((phase) => chapter[phase].includes(item));
}

/** Finds an item in the first of the courses that has it. Among its chapters, that of `place` comes first. */
export function findPosition(
  courses: readonly Syllabus[],
  itemKey: string,
  place?: Progress['place'],
): Position | undefined {
  for (const course of courses) {
    const found = course.chapters.flatMap((chapter) =>
      PHASES.flatMap((phase) => chapter[phase])
        .filter(({ key, isUnavailable }) => key === itemKey && !isUnavailable)
        .map((item) => ({ course, chapter, item })),
    );
    if (found.length > 0)
      return found.find(({ chapter }) => chapter.id === place?.chapter) ?? found[0];
  }
  return undefined;
}
