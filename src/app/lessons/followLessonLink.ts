import { fetchClicked } from '../kit/fetchLate.ts';
import { session } from '../session/session.ts';
import { useContextOf } from '../stores/contextStore.ts';
import { LESSON_PROFILE } from '../stores/lessonStore.ts';

/** Opens the lesson, course or exam of the address, or resumes a lesson after a reload. Called once. */
export async function followLessonLink(): Promise<void> {
  const follow = async (search: string, hash: string): Promise<void> => {
    const code = await fetchClicked(() => import('./openLink.ts'));
    await session.started;
    await code?.openLink(new URLSearchParams(search), hash);
  };
  const { search, hash } = window.location;
  const inLesson = (): boolean => useContextOf.getState().profile === LESSON_PROFILE;
  if (inLesson() || /[?&#](lesson|course|exam)=/.test(search + hash)) await follow(search, hash);
  useContextOf.subscribe((now, was) => {
    if (now.profile !== was.profile && inLesson()) void follow('', '');
  });
  window.addEventListener('hashchange', () => {
    if (window.location.hash.startsWith('#lesson=')) void follow('', window.location.hash);
  });
}
