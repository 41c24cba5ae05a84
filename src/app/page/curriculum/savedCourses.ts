import type { Cover } from '../../../course/lessons/course/describeItem.ts';
import { coverIn, describeItem } from '../../../course/lessons/course/describeItem.ts';
import type { OwnCourse } from '../../../course/lessons/course/readOwnCourse.ts';
import { resolveCourse } from '../../../course/lessons/course/resolveCourse.ts';
import type { Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import { followDocuments } from '../../base/documents/loadDocuments.ts';
import { documentsOf } from '../../base/documents/documents.ts';
import type { SavedDocument } from '../../base/documents/SavedDocument.ts';
import { BUILT_IN_COURSE, BUILT_IN_ITEMS } from './builtInSyllabus.ts';
import { setSavedCourses } from './courseStore.ts';
import { readSavedCourse } from './readSavedCourse.ts';

function syllabusIn(document: SavedDocument): readonly Syllabus[] {
  const course = readSavedCourse(document);
  if (!course) return [];
  const items = new Map(BUILT_IN_ITEMS);
  for (const [file, { kind, head }] of course.items)
    items.set(file, { ...describeItem(kind, head, document.key), file });
  const { chapters } = BUILT_IN_COURSE;
  return [resolveCourse({ ...course.file, id: OWN + document.key }, { items, chapters })];
}

followDocuments('course', (documents) => setSavedCourses(documents.flatMap(syllabusIn)));

/** Returns a saved course with the content of its items. */
export function findSavedCourse(id: string): OwnCourse | undefined {
  const document = documentsOf('course').find(({ key }) => OWN + key === id);
  return document && readSavedCourse(document);
}

/** Returns the cover of one of a saved course's own lectures. */
export function savedCover(id: string, file: string): Cover | undefined {
  const item = findSavedCourse(id)?.items.get(file);
  return item && coverIn(item.head);
}
