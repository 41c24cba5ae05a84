import { create } from 'zustand';
import type { Lesson } from '../../../lessons/Lesson.ts';
import type { Outline } from '../../../lessons/Progress.ts';
import type { Problem, Read } from '../../../lessons/readDocument.ts';
import type { Folder, SourcedCourse } from '../../../lessons/readLesson.ts';
import { readCourse } from '../../../lessons/readLesson.ts';
import { deleteDocument } from '../../base/documents/documents.ts';
import { importDocument } from '../../base/documents/importDocuments.ts';
import { courseDocument } from '../../base/documents/kinds.ts';
import { followDocuments } from '../../base/documents/loadDocuments.ts';
import type { SavedDocument } from '../../base/documents/SavedDocument.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { queryParameters, STEP_NAMES } from '../../base/link/address.ts';
import { chooseSection, useView } from '../../base/stores/viewStore.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { builtInFolder } from './builtInFolder.ts';

/** Prefix of the ids of courses that the visitor opened, so that they replace no built-in one. */
export const OWN = 'own:';

/** The course id of a lesson that is tried from the editor. It records no progress. */
export const DRAFT = 'draft';

/** A course of the index. One that the visitor opened has its files, and its address if it was fetched. */
export type ListedCourse = SourcedCourse & {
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
  /** Why the last file or link could not be opened. */
  readonly problems: readonly Problem[];
}

/** Parsing is slow, so each version of a course is read once. */
const parsed = new WeakMap<SavedDocument['files'], Read<SourcedCourse>>();

/** A course is listed under the key of its document, which has a number if another one has its id. */
function savedCourse({ key, files, url }: SavedDocument): readonly ListedCourse[] {
  const folder = Object.fromEntries(files.map(({ name, content }) => [name, content]));
  const read = parsed.get(files) ?? readCourse(folder);
  parsed.set(files, read);
  return 'value' in read ? [{ ...read.value, id: OWN + key, folder, url }] : [];
}

/** The courses of the index. The built-in ones are added when they are needed. */
export const useCatalogue = create<Catalogue>(() => ({
  courses: [],
  problems: [],
}));

followDocuments('course', (documents) => {
  const builtIn = useCatalogue.getState().courses.filter(({ id }) => !id.startsWith(OWN));
  const courses = [...builtIn, ...documents.flatMap(savedCourse)];
  useCatalogue.setState({ courses });
  const { section } = useView.getState();
  if (section.startsWith(OWN) && !courses.some(({ id }) => id === section)) chooseSection('');
});

/** Opens the page Lessons. */
export function showIndex(section = useView.getState().section): void {
  navigate({ panel: 'lessons', section });
}

/** Shows the mistakes of a file or link in the panel. */
export function showProblems(read: Read<unknown>): void {
  useCatalogue.setState({ problems: 'problems' in read ? read.problems : [] });
  showIndex();
}

/** Imports a course, and returns it as it is listed. Shows its mistakes instead, if it has any. */
export function addCourse(folder: Read<Folder>, url?: string): ListedCourse | undefined {
  const read = 'value' in folder ? readCourse(folder.value) : folder;
  if ('problems' in read || 'problems' in folder) {
    showProblems(read);
    return undefined;
  }
  const { id: key, title } = read.value;
  const document = courseDocument({ key, name: plainTitle(title), url }, folder.value);
  parsed.set(document.files, read);
  const listed = importDocument(document);
  useCatalogue.setState({ problems: [] });
  chooseSection(OWN + listed.key);
  return savedCourse(listed)[0];
}

/** Moves a course to the trash. Its progress stays. */
export function removeCourse(id: string): void {
  deleteDocument('course', id.slice(OWN.length));
}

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

/** Returns the next lesson of the same course. */
export function lessonAfter({ course, lesson }: Entry): Entry | undefined {
  const entries = useCatalogue
    .getState()
    .courses.filter((c) => c.id === course)
    .flatMap(entriesOf);
  return entries[entries.findIndex((e) => e.lesson.id === lesson.id) + 1];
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

/** Returns the parameters of an address that opens a lesson; none for a lesson from a file. */
export function parametersOf({ course, lesson }: Entry): Readonly<Record<string, string>> {
  const listed = useCatalogue.getState().courses.find((c) => c.id === course);
  if (listed?.url) return { course: listed.url, lesson: lesson.id };
  return listed && !listed.folder ? { lesson: lesson.id } : {};
}

/** Returns the page's address with other parameters for lesson, course and exam. */
export function addressWith(parameters: Readonly<Record<string, string>>): string {
  const url = new URL(window.location.href);
  url.search = String(queryParameters(url.search));
  for (const name of ['course', 'lesson', 'exam', ...STEP_NAMES]) url.searchParams.delete(name);
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
  url.hash = '';
  return url.href;
}

/** Turns to a page of the index, without the mistakes of the last file. */
export function turnToPage(page: string): void {
  useCatalogue.setState({ problems: [] });
  chooseSection(page);
}
