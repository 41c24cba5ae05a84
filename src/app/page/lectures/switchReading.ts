import { isOpen, readOpenItem, send } from '../../base/item/itemStore.ts';
import { setFullScreen } from '../presenter/fullScreen.ts';
import { openArticle, useArticle } from './articleStore.ts';
import { closeHandout, moveLecture, returnToScript, useOpenLecture } from './lecturePlayer.ts';
import { replacePage } from './replacePage.ts';

function showArticle(): void {
  const open = useOpenLecture.getState();
  if (!open) return;
  if (open.handout) closeHandout();
  setFullScreen(false);
  if (readOpenItem().item !== 'article')
    openArticle(open.entry, open.shown ?? { step: 0, slide: 0 });
  if (isOpen('liveUse')) returnToScript();
}

/** Goes from the slides or from live use to the same step of the article. */
export function showAsArticle(): void {
  void replacePage('article', showArticle);
}

/** Goes from the article to the slide of its selected passage. */
export function showAsSlides(): void {
  void replacePage('slides', () => {
    void send({ type: 'articleEnlarged' });
    moveLecture(useArticle.getState()!.place);
  });
}

/** Returns from live use to the article or the slide. */
export function leaveLive(): void {
  if (readOpenItem().item === 'article') showAsArticle();
  else returnToScript();
}
