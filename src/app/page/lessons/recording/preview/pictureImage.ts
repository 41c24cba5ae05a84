import { pageClock } from '../../../../base/kit/pageClock.ts';
import { drawPicture } from '../../../../base/kit/picture/savePicture.ts';
import { SLIDE } from '../../lecture/Deck.ts';
import { inkBounds } from './inkBounds.ts';
import './slidePreview.css';

/** Copying styles is most of the work. These repeat a physical property, or change nothing in a slide's image. */
const IGNORED = [
  /(^|-)(block|inline)(-|$)|-(start|end)-(start|end)-/,
  /^(animation|transition|scroll|overscroll|view|timeline|caret|interest)-/,
  /^(break|corner|math|ruby|shape|hyphenate|reading|flood|column-rule|row-rule|border-image)-/,
  /^(font-synthesis|text-emphasis|contain-intrinsic|-webkit-mask-box|-webkit-tap|-webkit-user)/,
  /^(cursor|pointer-events|touch-action|user-select|will-change|perspective|orphans|widows)/,
];

/** Resolves in a later task, so that input and a frame can come first. */
function nextTask(): Promise<void> {
  return new Promise((resolve) => void pageClock.after(0, resolve));
}

/** Without its margins, a picture shrinks beside a command's output no more than on the real slide. */
function cropped(whole: HTMLCanvasElement): HTMLCanvasElement {
  const { data } = whole.getContext('2d')!.getImageData(0, 0, whole.width, whole.height);
  const ink = inkBounds(new Uint32Array(data.buffer), whole.width);
  if (!ink) return whole;
  const canvas = document.createElement('canvas');
  Object.assign(canvas, { width: ink.width, height: ink.height });
  canvas.getContext('2d')!.drawImage(whole, -ink.x, -ink.y);
  return canvas;
}

/** Returns the picture in a slide's photograph as a data URL. */
export async function pictureImage(photo: Element, scale: number): Promise<string | undefined> {
  const picture = photo.querySelector<HTMLElement>('.slide-picture');
  if (!picture) return undefined;
  const room = Object.assign(document.createElement('div'), {
    className: 'recorded-darkroom',
    inert: true,
    ariaHidden: 'true',
  });
  room.style.width = `${SLIDE.width}px`;
  photo.classList.remove('unseen');
  picture.style.margin = '0';
  room.append(photo);
  document.body.append(room);
  try {
    // A copy starts the animations of its original again.
    for (const animation of room.getAnimations({ subtree: true }))
      if (animation.effect?.getTiming().iterations !== Infinity) animation.finish();
    await nextTask();
    const whole = await drawPicture(picture, scale, IGNORED);
    await nextTask();
    const canvas = whole && cropped(whole);
    await nextTask();
    const webp = canvas?.toDataURL('image/webp', 0.7);
    // Safari returns a much larger PNG in place of WebP.
    return webp?.startsWith('data:image/webp') ? webp : canvas?.toDataURL('image/jpeg', 0.6);
  } finally {
    room.remove();
  }
}
