import { refusal } from '../../../course/lessons/readDocument.ts';
import { COURSE_FILE } from '../../../course/lessons/readLesson.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fetchCourse } from '../../base/download/fetchCourse.ts';
import { fragmentParameters } from '../../base/link/address.ts';
import { decodeText } from '../../base/link/shareCode.ts';
import { replaceUrl } from '../../base/link/writeUrl.ts';
import { chooseChapter } from '../../base/stores/viewStore.ts';
import type { OpenCourse } from './addCourse.ts';
import { addCourse, checkedCourse } from './addCourse.ts';
import { showIndex } from './coursePage.ts';

/** Adds the lesson of `#lesson=CODE` as a course. */
export async function addLinkedLesson(code: string, open: OpenCourse): Promise<void> {
  const text = await decodeText(code).catch(() => undefined);
  const course = checkedCourse(
    text === undefined ? refusal('link', '', 0) : { value: { 'lesson.yaml': text } },
  );
  if (course) await addCourse(course, open);
}

/** Adds the course of `?course=URL`. */
export async function addHostedCourse(url: string, open: OpenCourse): Promise<void> {
  const course = checkedCourse(await fetchCourse(url, window.location.href), url);
  if (course) await addCourse(course, open);
}

function showLinkedCourse(section: string, url: URL): void {
  const chapter = fragmentParameters(url.hash).get('chapter') ?? url.searchParams.get('chapter');
  showIndex(section);
  chooseChapter(chapter ?? '');
  if (url.searchParams.has('embed')) return;
  // Otherwise a reload would bring this version back after the course is edited, replaced or deleted.
  url.hash = '';
  for (const [name, value] of Object.entries({ panel: 'lessons', section, chapter }))
    if (value) url.searchParams.set(name, value);
  replaceUrl(url);
}

/** Adds and shows the course of `#course=CODE`. It needs no cluster. */
export async function openCourseCode(code: string): Promise<void> {
  const [text] = await Promise.all([decodeText(code).catch(() => undefined), loadDocuments()]);
  const course = checkedCourse(
    text === undefined ? refusal('courseLink', '', 0) : { value: { [COURSE_FILE]: text } },
  );
  const url = new URL(window.location.href);
  if (course) await addCourse(course, (id) => showLinkedCourse(id, url));
}
