import { refusal } from '../../../lessons/readDocument.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fragmentParameters } from '../../base/link/address.ts';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import { isReload } from '../../panels/keep/tab.ts';
import { showIndex, showProblems } from '../curriculum/coursePage.ts';
import { namesOtherLesson, openNamedLesson } from './courseLessons.ts';
import { startExam } from './exam.ts';
import { openHomeCluster } from './lessonCluster.ts';
import { takeOwnFilesBack } from './ownFiles.ts';
import { resumeLesson, returnToLesson } from './player.ts';
import { hasLeftLesson, recallHome } from './playerStore.ts';
import type { Way } from '../../base/stores/moveStore.ts';

/** Returns to the user's own files and cluster if a reload has cut that short. Resolves to whether it has. */
export async function finishLeaving(): Promise<boolean> {
  if (!hasLeftLesson()) return false;
  takeOwnFilesBack(recallHome().file);
  await openHomeCluster();
  return true;
}

/** Follows `#lesson=CODE`, `?course=`, `?lesson=` and `?exam=`. A lesson that is under way is resumed. */
export async function openLink(query: URLSearchParams, hash: string, way: Way): Promise<void> {
  const fragment = fragmentParameters(hash);
  await loadDocuments();
  const isReturn = way === 'return' || way === 'history';
  const isOpen = resumeLesson() && !namesOtherLesson(query) && !fragment.has('lesson');
  if (isOpen && way !== 'link') return isReturn ? returnToLesson() : undefined;
  // They are still aside if the lesson of the last visit cannot be resumed.
  if (!useLessonOpen.getState()) takeOwnFilesBack(recallHome().file);
  // The page may have left the lesson after its reload had begun.
  const resumes = isReturn || (way === 'load' && isReload());
  const [url, id, seed] = ['course', 'lesson', 'exam'].map(
    (name) => fragment.get(name) ?? query.get(name),
  );
  const code = /^\d+\.[\w-]*/.exec(id ?? '')?.[0];
  if (code !== undefined || url) {
    const links = await fetchClicked(() => import('../curriculum/openCourseLink.ts'));
    const open = async (course: string, onlyLesson: string | undefined): Promise<void> => {
      const lesson = (!code && id) || onlyLesson;
      if (lesson) await openNamedLesson(lesson, course, resumes);
      else showIndex(course);
    };
    await (code ? links?.addLinkedLesson(code, open) : links?.addHostedCourse(url!, open));
  } else if (id) await openNamedLesson(id, undefined, resumes);
  else if (/^\d{1,9}$/.test(seed ?? '')) await startExam(Number(seed));
  else if (seed) showProblems(refusal('seed', seed, 0));
  else showIndex();
}
