import type { CourseChecks, OwnCourse } from '../../../course/lessons/course/readOwnCourse.ts';
import { readOwnCourse } from '../../../course/lessons/course/readOwnCourse.ts';
import { readExperiment } from '../../../course/lessons/experiment/readExperiment.ts';
import { ownFileProblems } from '../../../course/lessons/lecture/ownFileProblems.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import type { Folder } from '../../../course/lessons/readLesson.ts';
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
