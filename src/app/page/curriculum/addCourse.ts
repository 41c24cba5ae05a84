import { isCourse } from '../../../course/lessons/course/isCourse.ts';
import { hasChapters } from '../../../course/lessons/course/readCourseFile.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import type { Problem, Read } from '../../../course/lessons/readDocument.ts';
import type { Folder } from '../../../course/lessons/readLesson.ts';
import { COURSE_FILE } from '../../../course/lessons/readLesson.ts';
import { keepBoth } from '../../base/documents/chooseCopy.ts';
import { askAboutCopy, showNotice } from '../../base/documents/copyStore.ts';
import { findDocument, setCurrent, takeFromTrash } from '../../base/documents/documents.ts';
import {
  findHosted,
  importDocument,
  importedRevision,
  originalOf,
  updateDocument,
} from '../../base/documents/importDocuments.ts';
import { contentOf } from '../../base/documents/kinds.ts';
import type { NewDocument, SavedDocument } from '../../base/documents/SavedDocument.ts';
import { hasAllOf, slotOf } from '../../base/documents/SavedDocument.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { checkCourse } from './checkCourse.ts';
import { compareCourse, lacksPartsOf } from './compareCourse.ts';
import { claimOrigin } from './courseOrigin.ts';
import type { CourseAnswer } from './coursePage.ts';
import { askAboutCourse, showProblems, turnToPage } from './coursePage.ts';
import { rememberCourse } from './courseStore.ts';
import { documentFor, readSavedCourse } from './readSavedCourse.ts';
// Lists the course as soon as it is imported.
import './savedCourses.ts';

/** Opens a course that has been imported. `onlyLesson` is the ID of its lesson, if it has nothing else. */
export type OpenCourse = (id: string, onlyLesson: string | undefined) => Promise<void> | void;

function refuse(problems: readonly Problem[]): undefined {
  showProblems({ problems });
}

/** Returns the document of a course. Shows its mistakes instead, if it has any. */
export function checkedCourse(given: Read<Folder>, url?: string): NewDocument | undefined {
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
  return documentFor(read.value, folder, url);
}

/** The course keeps its key, and with that its progress. */
function replace(
  saved: SavedDocument,
  document: NewDocument,
  is: 'updated' | 'replaced',
): SavedDocument {
  // A teacher who writes the file by hand opens it again after each change.
  if (!importedRevision(document)) claimOrigin(saved.key, saved);
  const listed = updateDocument(saved, document);
  const undo = (): void => {
    takeFromTrash(saved);
    setCurrent(saved);
  };
  showNotice({ is, name: saved.name, undo });
  return listed;
}

function adviceFor(saved: SavedDocument, document: NewDocument): CourseAnswer {
  const isEdited =
    saved.origin ?? readSavedCourse(saved)!.file.chapters.some(({ hidden }) => hidden);
  if (isEdited) return 'both';
  if (importedRevision(document)) return 'replace';
  // Only links from before there were revisions lack one.
  const seemsOlder =
    importedRevision(saved) ?? lacksPartsOf(readSavedCourse(saved)!, readSavedCourse(document)!);
  return seemsOlder ? 'mine' : 'replace';
}

function settle(answer: CourseAnswer, key: string, document: NewDocument): SavedDocument {
  // Another tab may have edited or deleted it while the question was open.
  const saved = findDocument('course', key);
  if (saved && answer !== 'both')
    return answer === 'mine' ? saved : replace(saved, document, 'replaced');
  const listed = importDocument(document);
  keepBoth(listed);
  return listed;
}

async function show(listed: SavedDocument, open: OpenCourse | undefined): Promise<void> {
  const id = OWN + listed.key;
  turnToPage(id);
  const { lessons } = readSavedCourse(listed)!;
  const isLesson = lessons.length === 1 && !hasChapters(contentOf(listed, COURSE_FILE) ?? '');
  // A single lesson does not take the place of the course that the learner follows.
  if (!isLesson) rememberCourse(id);
  await open?.(id, isLesson ? lessons[0]!.id : undefined);
}

/**
 * Imports a course, makes it the current one, and opens it. If the user must first choose between two
 * versions, it resolves at once, so that the page does not wait for the answer.
 */
export async function addCourse(document: NewDocument, open?: OpenCourse): Promise<void> {
  const isCourseFile = contentOf(document, COURSE_FILE) !== undefined;
  // An embed has no room for a question or a notice, so it replaces nothing.
  const relation =
    isCourseFile && !handedIn().isBlock && !findHosted(document) && compareCourse(document);
  if (!relation) return show(importDocument(document), open);
  const { is, saved } = relation;
  // A backup or an embed has added it beside the course that has the progress.
  if (is !== 'unknown' && originalOf(saved)) askAboutCopy(slotOf(saved));
  if (is === 'newer') return show(replace(saved, document, 'updated'), open);
  if (is === 'unknown') {
    return askAboutCourse({
      name: document.name,
      original: saved.name,
      advised: adviceFor(saved, document),
      answer: (answer) => show(settle(answer, saved.key, document), open),
    });
  }
  // From now on, its URL updates it.
  if (document.url && hasAllOf(saved, document)) return show(updateDocument(saved, document), open);
  if (is !== 'same') showNotice({ is: is === 'own' ? 'ownCourse' : 'outdated', name: saved.name });
  return show(saved, open);
}
