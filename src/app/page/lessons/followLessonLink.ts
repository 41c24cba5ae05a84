import { create } from 'zustand';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { fragmentParameters, namesArticle, queryParameters } from '../../base/link/address.ts';
import { session } from '../../base/session/session.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { LESSON_PROFILE, hideCauses, useLessonOpen } from '../../base/stores/lessonStore.ts';

const inLesson = (): boolean => useContextOf.getState().profile === LESSON_PROFILE;

const isNamed = (): boolean => /[?&#](lesson|course|exam)=/.test(window.location.href);

/** Is true until the lesson that the address names has begun, so that the start page does not show first. */
export const useLessonAwaited = create(isNamed);

const endWait = (): void => useLessonAwaited.setState(false, true);

/** Returns the code of `#course=CODE`, if the URL has one. */
export function courseCode(): string | undefined {
  const value = fragmentParameters(window.location.hash).get('course') ?? '';
  return /^\d+\.[\w-]*/.exec(value)?.[0];
}

/** Opens the course in the URL's fragment. Resolves to whether there is one. */
export async function followCourseCode(): Promise<boolean> {
  const code = courseCode();
  if (code === undefined) return false;
  const links = await fetchClicked(() => import('../curriculum/openCourseLink.ts'));
  await links?.openCourseCode(code);
  endWait();
  return true;
}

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
  const stop = useLessonOpen.subscribe(endWait);
  try {
    // Behind an article, a lesson waits in its profile until the reader comes back.
    const isLeft = (inLesson() || useEditor.getState().aside) && !namesArticle(window.location);
    if (await followCourseCode()) {
      if (isLeft) await follow('', '');
    } else if (isLeft || isNamed()) await follow(search, hash);
  } finally {
    stop();
    endWait();
  }
  useContextOf.subscribe((now, was) => {
    if (now.profile !== was.profile && inLesson()) void follow('', '');
  });
  window.addEventListener('hashchange', () => {
    if (window.location.hash.startsWith('#lesson=')) void follow('', window.location.hash);
    else void followCourseCode();
  });
}
