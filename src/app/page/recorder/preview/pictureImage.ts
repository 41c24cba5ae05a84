import { pageClock } from '../../../base/kit/pageClock.ts';
import { dataUrlOf } from '../../../base/kit/picture/pageFiles.ts';
import { SLIDE } from '../../lectures/Deck.ts';
import { inkBounds } from './inkBounds.ts';
import { slideSvg } from './slideSvg.ts';

/** Safari decodes the fonts of an image only after it has been drawn once. */
const FONTS_MS = 50;

/** Resolves in a later task, so that input and a frame can come first. */
function giveWay(ms = 0): Promise<void> {
  return new Promise((resolve) => void pageClock.after(ms, resolve));
}

function newCanvas(width: number, height: number): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  return canvas.getContext('2d', { willReadFrequently: true })!;
}

/** Without its margins, a picture shrinks beside a command's output no more than on the real slide. */
function cropped(whole: CanvasRenderingContext2D): HTMLCanvasElement {
  const { width, height } = whole.canvas;
  const pixels = whole.getImageData(0, 0, width, height);
  const ink = inkBounds(new Uint32Array(pixels.data.buffer), width);
  if (!ink) return whole.canvas;
  const part = newCanvas(ink.width, ink.height);
  part.putImageData(pixels, -ink.x, -ink.y);
  return part.canvas;
}

function encode(canvas: HTMLCanvasElement, type: string, quality: number): Promise<Blob | null> {
  return new Promise((resolve) => canvas.toBlob(resolve, type, quality));
}

/** Returns the picture in a slide's photograph as a data URL. */
export async function pictureImage(photo: Element, scale: number): Promise<string | undefined> {
  if (!photo.querySelector('.slide-picture')) return undefined;
  // An image from a blob URL would make the canvas unreadable.
  const image = Object.assign(new Image(), { src: await dataUrlOf(await slideSvg(photo)) });
  await image.decode();
  newCanvas(1, 1).drawImage(image, 0, 0);
  await giveWay(FONTS_MS);
  const whole = newCanvas(SLIDE.width * scale, SLIDE.height * scale);
  whole.drawImage(image, 0, 0, whole.canvas.width, whole.canvas.height);
  await giveWay();
  const canvas = cropped(whole);
  const webp = await encode(canvas, 'image/webp', 0.7);
  // Safari returns a much larger PNG in place of WebP.
  const file = webp?.type === 'image/webp' ? webp : await encode(canvas, 'image/jpeg', 0.6);
  return file ? dataUrlOf(file) : undefined;
}
