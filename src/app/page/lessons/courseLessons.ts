import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { itemKeyOf } from '../curriculum/bar/itemKey.ts';
import { isPlace } from '../curriculum/bar/place.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { findLesson, listCourseOf, taskKeys } from '../curriculum/catalogue.ts';
import { showIndex, showProblems } from '../curriculum/coursePage.ts';
import { useProgress } from '../curriculum/progress.ts';
import { lessonKey } from './lessonKey.ts';
import { openLesson, returnToLesson } from './player.ts';
import { usePlayer } from './playerStore.ts';

function isFinished(): boolean {
  const { entry, status, exam } = usePlayer.getState();
  return !exam && status?.phase === 'done' && !entry?.lesson.tasks[status.index + 1];
}

/** Only the lesson that was opened from a course, or is returned to, resumes. A link shows its start, unless it is a writing lesson. */
function openWhereLeft(entry: Entry, isReturn: boolean): Promise<void> {
  const resumes = isReturn || isPlace(lessonKey(entry)) || entry.lesson.project !== undefined;
  if (handedIn().isBlock || !resumes) return openLesson(entry);
  const { done } = useProgress.getState();
  const task = taskKeys(entry).findIndex((key) => !done.includes(key));
  const isAgain = usePlayer.getState().entry?.source === entry.source;
  return openLesson(entry, Math.max(0, task), undefined, !isAgain);
}

/** Returns whether a query names another lesson than the open one. */
export function namesOtherLesson(query: URLSearchParams): boolean {
  const { entry, exam } = usePlayer.getState();
  const name = query.get('lesson');
  // Back can reach the URL of an earlier lesson, which must not discard an exam.
  if (!entry || exam || !name) return false;
  if (query.has('course')) return entry.lesson.id !== name;
  return lessonKey(entry) !== itemKeyOf('lesson', name);
}

/** Opens the lesson `ID` or `COURSE/ID`. If it is under way, it goes on with the learner's cluster and files. */
export async function openNamedLesson(
  name: string,
  inCourse?: string,
  isReturn = false,
): Promise<void> {
  const [, owner, id = name] = /^([^/]+)\/(.+)$/.exec(name) ?? [];
  const course = owner ? OWN + owner : inCourse;
  // A failed download has its own notice, and says nothing about whether the lesson exists.
  if (!course && !(await fetchClicked(() => listCourseOf(id).then(() => true)))) return;
  const entry = findLesson(id, course);
  // A course can also list built-in lessons.
  if (!entry && inCourse) return openNamedLesson(name, undefined, isReturn);
  if (!entry) {
    showProblems(refusal('noLesson', name, 0));
    return showIndex('');
  }
  const { entry: open, exam, error } = usePlayer.getState();
  const isOpen = open?.course === entry.course && open.source === entry.source;
  if (isOpen && !exam && !error && !isFinished()) returnToLesson();
  else void openWhereLeft(entry, isReturn);
}
