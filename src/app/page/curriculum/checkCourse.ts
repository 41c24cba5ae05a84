import type { CourseChecks, OwnCourse } from '../../../lessons/course/readOwnCourse.ts';
import { readOwnCourse } from '../../../lessons/course/readOwnCourse.ts';
import { readExperiment } from '../../../lessons/experiment/readExperiment.ts';
import { ownFileProblems } from '../../../lessons/lecture/ownFileProblems.ts';
import { readLecture } from '../../../lessons/lecture/readLecture.ts';
import type { Read } from '../../../lessons/readDocument.ts';
import type { Folder } from '../../../lessons/readLesson.ts';
import { BUILT_IN_COURSE } from './builtInSyllabus.ts';

const CHECKS: CourseChecks = {
  chapters: BUILT_IN_COURSE.chapters.map(({ id }) => id),
  problemsIn(kind, source) {
    const read = kind === 'lecture' ? readLecture(source) : readExperiment(source);
    if ('problems' in read) return read.problems;
    return 'chapters' in read.value ? ownFileProblems(read.value, source) : [];
  },
};

/** Reads a course with every check of its own items, except those that the version `before` has too. */
export function checkCourse(folder: Folder, before?: OwnCourse): Read<OwnCourse> {
  return readOwnCourse(folder, { ...CHECKS, before });
}
