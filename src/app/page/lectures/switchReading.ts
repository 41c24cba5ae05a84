import { setReading, useLectureMode, useReading } from '../../base/stores/lectureMode.ts';
import { setFullScreen } from '../presenter/fullScreen.ts';
import { openArticle, useArticle } from './articleStore.ts';
import { closeHandout, moveLecture, returnToScript, useOpenLecture } from './lecturePlayer.ts';

/** Goes from the slides or from live use to the same step of the article. */
export function showAsArticle(): void {
  const open = useOpenLecture.getState();
  if (!open) return;
  if (open.handout) closeHandout();
  setFullScreen(false);
  if (useReading.getState() !== 'article')
    openArticle(open.entry, open.shown ?? { step: 0, slide: 0 });
  if (useLectureMode.getState() === 'live') returnToScript();
}

/** Goes from the article to the slide of its selected passage. */
export function showAsSlides(): void {
  setReading('slides');
  moveLecture(useArticle.getState()!.place);
}
