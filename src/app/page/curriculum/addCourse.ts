import { isCourse } from '../../../lessons/course/isCourse.ts';
import { hasChapters } from '../../../lessons/course/readCourseFile.ts';
import { OWN } from '../../../lessons/course/Syllabus.ts';
import type { Problem, Read } from '../../../lessons/readDocument.ts';
import type { Folder } from '../../../lessons/readLesson.ts';
import { COURSE_FILE } from '../../../lessons/readLesson.ts';
import { importDocument } from '../../base/documents/importDocuments.ts';
import { checkCourse } from './checkCourse.ts';
import { showProblems, turnToPage } from './coursePage.ts';
import { rememberCourse } from './courseStore.ts';
import { documentFor } from './readSavedCourse.ts';
// Lists the course as soon as it is imported.
import './savedCourses.ts';

/** A course that has been imported. */
export interface AddedCourse {
  readonly id: string;
  /** The ID of its lesson, if it has nothing else. */
  readonly onlyLesson: string | undefined;
}

function refuse(problems: readonly Problem[]): undefined {
  showProblems({ problems });
}

/** Imports a course and makes it the current one. Shows its mistakes instead, if it has any. */
export function addCourse(given: Read<Folder>, url?: string): AddedCourse | undefined {
  if ('problems' in given) return refuse(given.problems);
  const names = COURSE_FILE in given.value ? [] : Object.keys(given.value);
  const name = names.find((file) => isCourse(given.value[file]!)) ?? COURSE_FILE;
  const { [name]: index, ...others } = given.value;
  const folder = index === undefined ? others : { [COURSE_FILE]: index, ...others };
  const read = checkCourse(folder);
  if ('problems' in read) {
    const problems = read.problems.map((one) =>
      one.file === COURSE_FILE ? { ...one, file: name } : one,
    );
    return refuse(problems);
  }
  const id = OWN + importDocument(documentFor(read.value, folder, url)).key;
  turnToPage(id);
  const { lessons } = read.value;
  const isLesson = lessons.length === 1 && !hasChapters(index ?? '');
  // A single lesson does not take the place of the course that the learner follows.
  if (!isLesson) rememberCourse(id);
  return { id, onlyLesson: isLesson ? lessons[0]!.id : undefined };
}
