import { course as builtIn, formerCourses } from 'virtual:syllabus';
import { stringify } from 'yaml';
import type { CourseFile } from '../../../course/lessons/course/CourseFile.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { normalized } from '../../../course/lessons/readDocument.ts';
import { COURSE_FILE } from '../../../course/lessons/readLesson.ts';
import { findDocument, replaceDocument, saveDocument } from '../../base/documents/documents.ts';
import { freeKey } from '../../base/documents/importDocuments.ts';
import { BUILT_IN_COURSE } from './builtInSyllabus.ts';
import { checkCourse } from './checkCourse.ts';
import { claimOrigin } from './courseOrigin.ts';
import { chooseCourse } from './courses.ts';
import { documentFor, folderIn } from './readSavedCourse.ts';
import { findSavedCourse } from './savedCourses.ts';

/** Returns a course as one file. A saved one has its author's ID, even if its key has a number. */
export function courseFileOf(id: string): CourseFile {
  const saved = findSavedCourse(id);
  if (saved) return saved.file;
  const chapters = BUILT_IN_COURSE.chapters.map(({ id: use, part }) => ({
    use,
    ...(part && { part }),
  }));
  return formerCourses.find((file) => file.id === id) ?? { ...builtIn, chapters };
}

/** Returns the text of a course file. */
export function writeCourse({ files = {}, ...course }: CourseFile): string {
  // With carriage returns, a file would be written as one quoted line.
  const texts = Object.entries(files).map(([name, text]) => [name, normalized(text)]);
  return stringify(
    { ...course, ...(texts.length > 0 && { files: Object.fromEntries(texts) }) },
    { lineWidth: 0, blockQuote: 'literal', aliasDuplicateObjects: false },
  );
}

function keyFor({ id: key }: CourseFile, id: string): string {
  if (id.startsWith(OWN)) return id.slice(OWN.length);
  return findDocument('course', key) ? freeKey({ kind: 'course', key }) : key;
}

/** Saves an edit of the saved course `id`, or else a new course. Makes it current, and returns its ID. */
export function saveCourse(file: CourseFile, id = ''): Read<string> {
  const key = keyFor(file, id);
  const before = findSavedCourse(id);
  const folder = { [COURSE_FILE]: writeCourse({ ...file, id: before?.id ?? key }) };
  const read = checkCourse(folder, before);
  if ('problems' in read) return read;
  const stored = findDocument('course', key);
  // Rewriting a handwritten file drops its comments, so it goes to the trash, like one that loses an item.
  // Lengths are compared because reading a file changes the order of its fields.
  const losesText =
    stored &&
    before &&
    (folderIn(stored)[COURSE_FILE]?.length !== writeCourse(before.file).length ||
      [...before.items].some(([name, { source }]) => file.files?.[name] !== source));
  const document = { ...documentFor(read.value, folder), key, origin: claimOrigin(key, stored) };
  (losesText ? replaceDocument : saveDocument)(document);
  chooseCourse(OWN + key);
  return { value: OWN + key };
}
