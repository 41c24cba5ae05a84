import { refusal } from '../../../lessons/readDocument.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fragmentParameters } from '../../base/link/address.ts';
import { decodeText } from '../../base/link/shareCode.ts';
import { director } from '../../base/stores/Director.ts';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import {
  addCourse,
  findLesson,
  listCourseOf,
  showIndex,
  showProblems,
} from '../curriculum/catalogue.ts';
import { startExam } from './exam.ts';
import { fetchCourse } from '../../base/download/fetchCourse.ts';
import { takeOwnFilesBack } from './ownFiles.ts';
import { openLesson, resumeLesson } from './player.ts';

async function openNamed(id: string, course?: string): Promise<void> {
  // A failed download has its own notice, and says nothing about whether the lesson exists.
  if (!course && !(await fetchClicked(() => listCourseOf(id).then(() => true)))) return;
  const entry = findLesson(id, course);
  if (entry) return openLesson(entry);
  showProblems(refusal('noLesson', id, 0));
  showIndex(course ?? 'first');
}

/** Follows `#lesson=CODE`, `?course=`, `?lesson=` and `?exam=`. A lesson that is under way is resumed. */
export async function openLink(query: URLSearchParams, hash: string): Promise<void> {
  const fragment = fragmentParameters(hash);
  await loadDocuments();
  if (resumeLesson() && !fragment.has('lesson')) return;
  // They are still aside if the lesson of the last visit cannot be resumed.
  if (!useLessonOpen.getState()) takeOwnFilesBack();
  const [url, id, seed] = ['course', 'lesson', 'exam'].map(
    (name) => fragment.get(name) ?? query.get(name),
  );
  const code = /^\d+\.[\w-]*/.exec(id ?? '')?.[0];
  if (code !== undefined) {
    const text = await decodeText(code).catch(() => undefined);
    const course = addCourse(
      text === undefined ? refusal('link', '', 0) : { value: { 'lesson.yaml': text } },
    );
    if (course) await openNamed(course.lessons[0]!.id, course.id);
  } else if (url) {
    const course = addCourse(await fetchCourse(url, window.location.href), url);
    if (!course) return;
    if (id || course.lessons.length === 1) await openNamed(id || course.lessons[0]!.id, course.id);
    else showIndex(course.id);
  } else if (id) await openNamed(id);
  else if (/^\d{1,9}$/.test(seed ?? '')) await startExam(Number(seed));
  else if (seed) showProblems(refusal('seed', seed, 0));
  else showIndex();
  if (query.get('paused') === '1') director.pause();
}
