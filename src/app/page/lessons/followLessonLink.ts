import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { queryParameters } from '../../base/link/address.ts';
import { session } from '../../base/session/session.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { LESSON_PROFILE, hideCauses, useLessonOpen } from '../../base/stores/lessonStore.ts';

const inLesson = (): boolean => useContextOf.getState().profile === LESSON_PROFILE;

/** Opens the lesson, course or exam of the address, or resumes a lesson after a reload. Called once. */
export async function followLessonLink(): Promise<void> {
  const follow = async (search: string, hash: string): Promise<void> => {
    // The cluster is drawn before its lesson has loaded.
    if (inLesson() && !useLessonOpen.getState()) hideCauses('lesson', true);
    const code = await fetchClicked(() => import('./openLink.ts'));
    await session.started;
    await code?.openLink(queryParameters(search), hash);
    if (!useLessonOpen.getState()) hideCauses('lesson', false);
  };
  const { search, hash } = window.location;
  if (inLesson() || /[?&#](lesson|course|exam)=/.test(search + hash)) await follow(search, hash);
  useContextOf.subscribe((now, was) => {
    if (now.profile !== was.profile && inLesson()) void follow('', '');
  });
  window.addEventListener('hashchange', () => {
    if (window.location.hash.startsWith('#lesson=')) void follow('', window.location.hash);
  });
}
