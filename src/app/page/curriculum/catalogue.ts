import { create } from 'zustand';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { Outline } from '../../../course/lessons/Progress.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import type { Folder, SourcedCourse } from '../../../course/lessons/readLesson.ts';
import { readCourse } from '../../../course/lessons/readLesson.ts';
import { followDocuments } from '../../base/documents/loadDocuments.ts';
import type { SavedDocument } from '../../base/documents/SavedDocument.ts';
import { chooseSection, useView } from '../../base/stores/viewStore.ts';
import { builtInFolder } from './builtInFolder.ts';
import { folderIn, readSavedCourse } from './readSavedCourse.ts';

/** The course id of a lesson that is tried from the editor. It records no progress. */
export const DRAFT = 'draft';

/** A course of the index. One that the visitor opened has its files, and its address if it was fetched. */
type ListedCourse = SourcedCourse & {
  readonly folder?: Folder;
  readonly url?: string | undefined;
};

/** A lesson with its text and the id of its course. */
export interface Entry {
  readonly course: string;
  readonly lesson: Lesson;
  readonly source: string;
}

interface Catalogue {
  readonly courses: readonly ListedCourse[];
}

/** A course is listed under the key of its document, which has a number if another one has its id. */
function savedCourse(document: SavedDocument): readonly ListedCourse[] {
  const course = readSavedCourse(document);
  const { key, url } = document;
  return course ? [{ ...course, id: OWN + key, folder: folderIn(document), url }] : [];
}

/** The courses of the index. The built-in ones are added when they are needed. */
export const useCatalogue = create<Catalogue>(() => ({
  courses: [],
}));

followDocuments('course', (documents) => {
  const builtIn = useCatalogue.getState().courses.filter(({ id }) => !id.startsWith(OWN));
  const courses = [...builtIn, ...documents.flatMap(savedCourse)];
  useCatalogue.setState({ courses });
  const { section } = useView.getState();
  if (section.startsWith(OWN) && !courses.some(({ id }) => id === section)) chooseSection('');
});

/** Returns the lessons of a course. */
export function entriesOf({ id, lessons, sources }: SourcedCourse): readonly Entry[] {
  return lessons.map((lesson, i) => ({ course: id, lesson, source: sources[i]! }));
}

/** Lists built-in courses first, in the given order. */
export function listBuiltInCourses(added: readonly SourcedCourse[]): void {
  const others = useCatalogue.getState().courses.filter((c) => !added.some((a) => a.id === c.id));
  useCatalogue.setState({ courses: [...added, ...others] });
}

/** Downloads and lists the built-in course that has a lesson, if there is one. */
export async function listCourseOf(lesson: string): Promise<void> {
  const isListed = (): boolean => findLesson(lesson)?.course.startsWith(OWN) === false;
  const folder = !isListed() && (await builtInFolder(lesson));
  const read = folder && !isListed() && readCourse(folder);
  if (read && 'value' in read) listBuiltInCourses([read.value]);
}

/** Finds a lesson in one course, or in all. */
export function findLesson(id: string, course?: string): Entry | undefined {
  const courses = useCatalogue.getState().courses.filter((c) => !course || c.id === course);
  return courses.flatMap(entriesOf).find((e) => e.lesson.id === id);
}

/** Returns the keys under which the progress of a lesson's tasks is stored. */
export function taskKeys({ course, lesson }: Entry): readonly string[] {
  const prefix = course.startsWith(OWN) ? `${course.slice(OWN.length)}/` : '';
  return lesson.tasks.map((task) => `${prefix}${lesson.id}.${task.id}`);
}

/** Returns the titles of a course and the keys of its tasks. */
export function courseOutline(course: SourcedCourse): Outline {
  const lessons = entriesOf(course).map((entry) => {
    const { id, title } = entry.lesson;
    return { id, title, tasks: [...taskKeys(entry)] };
  });
  return { id: course.id, title: course.title, lessons };
}

/** Returns the parameters of an address that opens a lesson; none for a draft. */
export function parametersOf({ course, lesson }: Entry): Readonly<Record<string, string>> {
  const listed = useCatalogue.getState().courses.find((c) => c.id === course);
  if (listed?.url) return { course: listed.url, lesson: lesson.id };
  if (!listed) return {};
  return { lesson: listed.folder ? `${course.slice(OWN.length)}/${lesson.id}` : lesson.id };
}
