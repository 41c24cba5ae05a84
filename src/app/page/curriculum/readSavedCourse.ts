import type { OwnCourse } from '../../../course/lessons/course/readOwnCourse.ts';
import { readOwnCourse } from '../../../course/lessons/course/readOwnCourse.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import type { Folder } from '../../../course/lessons/readLesson.ts';
import { courseDocument } from '../../base/documents/kinds.ts';
import type { NewDocument } from '../../base/documents/SavedDocument.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';

/** Parsing is slow, so each version of a course is read once. */
const parsed = new WeakMap<NewDocument['files'], Read<OwnCourse>>();

/** Returns the files of a course's document. */
export function folderIn({ files }: NewDocument): Folder {
  return Object.fromEntries(files.map(({ name, content }) => [name, content]));
}

/** Returns the course in a document, or undefined if it cannot be read. */
export function readSavedCourse(document: NewDocument): OwnCourse | undefined {
  const read = parsed.get(document.files) ?? readOwnCourse(folderIn(document));
  parsed.set(document.files, read);
  return 'value' in read ? read.value : undefined;
}

/** Returns the document of a course that was just read from a folder. */
export function documentFor(course: OwnCourse, folder: Folder, url?: string): NewDocument {
  const document = courseDocument({ key: course.id, name: plainTitle(course.title), url }, folder);
  parsed.set(document.files, { value: course });
  return document;
}
