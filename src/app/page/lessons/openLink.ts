import { refusal } from '../../../course/lessons/readDocument.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fragmentParameters } from '../../base/link/address.ts';
import { send } from '../../base/item/itemStore.ts';
import type { Way } from '../../base/item/OpenItem.ts';
import { isReload } from '../../panels/keep/tab.ts';
import { showIndex, showProblems } from '../curriculum/coursePage.ts';
import { namesOtherLesson, openNamedLesson } from './courseLessons.ts';
import { startExam } from './exam.ts';
import { openHomeCluster } from './lessonCluster.ts';
import { takeOwnFilesBack } from './ownFiles.ts';
import { leaveLesson, lessonPrepared, resumeLesson, returnToLesson } from './player.ts';
import { recallHome } from './playerStore.ts';

/** Brings back the user's files, if a lesson that cannot go on still has them aside. */
function returnOwnFiles(): void {
  takeOwnFilesBack(recallHome().file);
  void send({ type: 'lessonEnded' });
}

/** Goes on with the lesson that has waited. If it is no longer stored, the course page covers its cluster. */
export async function continueLesson(): Promise<void> {
  await loadDocuments();
  if (resumeLesson()) return;
  returnOwnFiles();
  showIndex();
}

/** Ends the lesson that is open or waits, or finishes a return that a reload has cut short. */
export async function endLesson(): Promise<void> {
  await loadDocuments();
  // Only an open lesson knows which of the files are its own, and what to keep of them.
  if (resumeLesson()) return leaveLesson();
  await lessonPrepared();
  returnOwnFiles();
  await openHomeCluster();
}

/** Follows `#lesson=CODE`, `?course=`, `?lesson=` and `?exam=`. A lesson that is under way is resumed. */
export async function openLink(query: URLSearchParams, hash: string, way: Way): Promise<void> {
  const fragment = fragmentParameters(hash);
  await loadDocuments();
  const isReturn = way === 'return' || way === 'history';
  const isResumed = resumeLesson();
  const isOpen = isResumed && !namesOtherLesson(query) && !fragment.has('lesson');
  if (isOpen && way !== 'link') return isReturn ? returnToLesson() : undefined;
  if (!isResumed) returnOwnFiles();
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
