import { drawPicture } from '../../../base/kit/picture/savePicture.ts';
import { shownView } from '../../../base/kit/picture/shownView.ts';

/** About 10 kB as WebP, so that a long lecture fits in the browser's storage, px. */
const WIDTH = 480;

/** Returns a small picture of the open scene or view, as a data URL. */
export async function drawThumbnail(): Promise<string | undefined> {
  const element = document.querySelector<HTMLElement>('.scene-cover .scene-box') ?? shownView();
  if (!element?.offsetWidth) return undefined;
  const canvas = await drawPicture(element, WIDTH / element.offsetWidth);
  const webp = canvas?.toDataURL('image/webp', 0.7);
  // Safari returns a much larger PNG in place of WebP.
  return webp?.startsWith('data:image/webp') ? webp : canvas?.toDataURL('image/jpeg', 0.6);
}
