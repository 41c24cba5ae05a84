import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { session } from '../../../base/session/session.ts';
import { useContextOf } from '../../../base/stores/contextStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { useLectureMode, LECTURE_PROFILE } from '../../../base/stores/lectureMode.ts';
import {
  hideCauses,
  LESSON_PROFILE,
  useInExam,
  useLessonOpen,
} from '../../../base/stores/lessonStore.ts';

const profile = (): string => useContextOf.getState().profile;
const hasLecture = (): boolean =>
  useLectureMode.getState() !== 'off' || profile() === LECTURE_PROFILE;
const hasLesson = (): boolean =>
  useLessonOpen.getState() ||
  profile() === LESSON_PROFILE ||
  useEditor.getState().aside !== undefined;
const loadLecture = () => import('../../lectures/openLectureLink.ts');
const loadLesson = () => import('../../lessons/openLink.ts');

let open: AbortController | undefined;

/** Releases what the open item holds outside the page's worker, and makes another item the open one. */
export function replaceItem(next: AbortController): void {
  open?.abort();
  open = next;
}

/** Downloads what `releaseClusters` needs, so that a failure leaves the open item as it is. */
export function loadRelease(): Promise<unknown> {
  return Promise.all([hasLecture() && loadLecture(), hasLesson() && loadLesson()]);
}

/** Goes on with the lesson whose cluster is open, unless the page has loaded while it was being left. */
export async function resumeLeftLesson(isLoad = false): Promise<void> {
  if (!hasLesson() || useLessonOpen.getState()) return;
  // The cluster is drawn before its lesson has loaded.
  hideCauses('lesson', profile() === LESSON_PROFILE);
  const code = await fetchClicked(loadLesson);
  await session.started;
  const isLeft = isLoad && (await code?.finishLeaving());
  if (!isLeft) await code?.openLink(new URLSearchParams(), '', 'load');
  if (!useLessonOpen.getState()) hideCauses('lesson', false);
}

/** What becomes of the clusters that lie over the user's own. */
interface Fates {
  readonly lecture: 'ends' | 'stays';
  readonly lesson: 'ends' | 'waits' | 'stays';
}

/** Closes the clusters of an open lecture and lesson, and saves the user's work in them. */
export async function releaseClusters({ lecture, lesson }: Fates): Promise<void> {
  if (lecture === 'ends' && hasLecture()) {
    const code = await fetchClicked(loadLecture);
    await session.started;
    await code?.releaseLecture();
  }
  if (lesson === 'stays' || !hasLesson()) return;
  const wasOpen = useLessonOpen.getState();
  if (lesson === 'ends') await resumeLeftLesson();
  if (!useLessonOpen.getState()) {
    if (lesson === 'ends') await (await import('../../lessons/lessonCluster.ts')).openHomeCluster();
    return;
  }
  const player = await import('../../lessons/player.ts');
  // An exam cannot be continued later, so it never ends unseen.
  if (lesson === 'ends' && (wasOpen || !useInExam.getState())) await player.leaveLesson();
  else player.suspendLesson();
}
