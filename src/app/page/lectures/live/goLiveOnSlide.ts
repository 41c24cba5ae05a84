import { isOpen, whenOpenItem } from '../../../base/item/itemStore.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { late } from '../../../base/kit/late.tsx';
import { choosePace } from '../../../base/session/choosePace.ts';
import { orderWithCauses } from '../../../base/session/orderWithCauses.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { beginLiveUse } from '../../../base/stores/lectureStore.ts';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import { holdKeysAhead, takeEarlyKeys } from '../../../panels/terminal/earlyKeys.ts';
import { goLive, hasDemo, useOpenLecture } from '../lecturePlayer.ts';
import { resetLiveSlide, useLiveSlide } from './liveSlideStore.ts';

/** The terminal and the buttons of a live slide. */
export const LateLiveSlide = late(async () => (await import('./LiveSlide.tsx')).LiveSlide);

/** The slide's terminal waits for its picture, and the page's does not. */
function continueInPage(): void {
  if (isOpen('liveUse')) beginLiveUse({ isOnScreen: false });
}

function isFollowed(): boolean {
  const { shown } = useOpenLecture.getState()!;
  return useLiveSlide.getState().follower?.slide === shown?.slides[shown.slide];
}

async function beginFollowing(): Promise<void> {
  if (isFollowed()) return;
  const { shown, outline } = useOpenLecture.getState()!;
  const [{ step }, slide] = [outline[shown!.step]!, shown!.slides[shown!.slide]!];
  const code = await fetchClicked(() => import('./PictureFollower.ts'));
  if (!code) return continueInPage();
  const follower = new code.PictureFollower({ step, slide, moment: shown!.view }, orderWithCauses);
  await follower.begin();
  if (useOpenLecture.getState()?.shown?.slides.includes(slide)) resetLiveSlide(follower);
}

/** Makes the slide on screen live, or continues its demo. What is typed meanwhile goes to the terminal. */
export async function goLiveOnSlide(): Promise<void> {
  if (!isOpen('lectureOnScreen')) return;
  const continues = hasDemo();
  // A slide draws whole answers, which would give away the demo's puzzle.
  if (continues && useCausesHidden.getState()) return goLive();
  if (!continues || !isFollowed()) resetLiveSlide();
  LateLiveSlide.prefetch();
  holdKeysAhead();
  try {
    await goLive({ onSlide: true, onReady: beginFollowing });
    if (continues) {
      // The playground may have chosen Story pace, whose scenes would hold the clock unseen.
      choosePace(1);
      await beginFollowing();
    }
  } catch (error) {
    reportFailure(error);
    continueInPage();
  }
  await whenOpenItem(({ isLive }) => !isLive);
  takeEarlyKeys();
}
