import { unusedId } from '../../../../course/lessons/class/unusedId.ts';
import { writtenLecture } from '../../../../course/lessons/class/writtenLecture.ts';
import type { CourseItem } from '../../../../course/lessons/course/Syllabus.ts';
import type { Lecture } from '../../../../course/lessons/lecture/Lecture.ts';
import { lectureOutline } from '../../../../course/lessons/lecture/outline.ts';
import { releasedSteps } from '../../../../course/lessons/lecture/releasedSteps.ts';

/** Returns the steps of a class as links number them, given the lectures that it begins with and their files. */
export function numberedSteps(
  whole: Lecture,
  items: readonly CourseItem[],
  sources: readonly string[],
): readonly string[] {
  const left = lectureOutline(whole).map(({ step }) => step.id);
  const numbered: string[] = [];
  for (const [index, { key, id }] of items.entries()) {
    const { length } = writtenLecture(sources[index]!).chapters.flatMap(({ steps }) => steps);
    const current = left.splice(0, length);
    // Other lectures have not changed since classes were released.
    const released = key.startsWith('lecture/chapter-') ? releasedSteps(id) : undefined;
    numbered.push(...(released?.map((step) => unusedId(step, numbered)) ?? current));
  }
  return [...numbered, ...left];
}
