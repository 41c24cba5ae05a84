import { fetchClicked, useRetries } from '../../base/kit/fetchLate.ts';
import { session } from '../../base/session/session.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { LECTURE_PROFILE, setLectureMode, showsArticle } from '../../base/stores/lectureMode.ts';

const isNamed = (): boolean => /[?&#;]lecture=/.test(window.location.href);

/** An article stays readable without its player. */
function followOnRetry(): void {
  const stop = useRetries.subscribe(() => {
    stop();
    void follow();
  });
}

async function follow(): Promise<void> {
  const code = await fetchClicked(() => import('./openLectureLink.ts'));
  if (!code) return showsArticle() ? followOnRetry() : setLectureMode('off');
  await session.started;
  await code.openLectureLink();
}

/** Keeps the page's panels from showing before the lecture of the address. */
export function awaitLecture(): void {
  if (isNamed()) setLectureMode('script');
}

/** Returns to the visitor's cluster if the last visit ended during a lecture. */
export async function closeLeftLecture(): Promise<void> {
  if (!isNamed() && useContextOf.getState().profile === LECTURE_PROFILE) await follow();
}

/** Opens the lecture of the address. Called once. */
export async function followLectureLink(): Promise<void> {
  if (isNamed()) await follow();
  window.addEventListener('hashchange', () => {
    if (window.location.hash.startsWith('#lecture=')) void follow();
  });
}
