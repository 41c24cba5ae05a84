import { whenOpenItem } from '../../../base/item/itemStore.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { late } from '../../../base/kit/late.tsx';
import { choosePace } from '../../../base/session/choosePace.ts';
import { orderWithCauses } from '../../../base/session/orderWithCauses.ts';
import { holdKeysAhead, takeEarlyKeys } from '../../../panels/terminal/earlyKeys.ts';
import { goLive, hasDemo, useOpenLecture } from '../lecturePlayer.ts';
import { useLiveSlide } from './liveSlideStore.ts';

/** The terminal and the buttons of a live slide. */
export const LateLiveSlide = late(async () => (await import('./LiveSlide.tsx')).LiveSlide);

async function beginFollowing(): Promise<void> {
  const { shown, outline } = useOpenLecture.getState()!;
  const [{ step }, slide] = [outline[shown!.step]!, shown!.slides[shown!.slide]!];
  if (useLiveSlide.getState().follower?.slide === slide) return;
  const code = await fetchClicked(() => import('./PictureFollower.ts'));
  if (!code) return;
  const follower = new code.PictureFollower({ step, slide, moment: shown!.view }, orderWithCauses);
  await follower.begin();
  if (useOpenLecture.getState()?.shown?.slides.includes(slide))
    useLiveSlide.setState({ follower }, true);
}

/** Makes the slide on screen live, or continues its demo. What is typed meanwhile goes to the terminal. */
export async function goLiveOnSlide(): Promise<void> {
  const continues = hasDemo();
  if (!continues) useLiveSlide.setState({}, true);
  LateLiveSlide.prefetch();
  holdKeysAhead();
  try {
    await goLive({ onSlide: true, onReady: beginFollowing });
    if (continues) {
      // The playground may have chosen Story pace, whose scenes would hold the clock unseen.
      choosePace(1);
      await beginFollowing();
    }
  } finally {
    await whenOpenItem(({ isLive }) => !isLive);
    takeEarlyKeys();
  }
}
