import { dataUrlOf } from '../../base/kit/picture/pageFiles.ts';

/** The limits of a file that a teacher chooses. A small file can have more pixels than fit in memory. */
const CHOSEN_MAX = { bytes: 20_000_000, pixels: 120_000_000 };
/** With this size, a lecture's file has room for at least 35 images. */
const STORED_BYTES_MAX = 200_000;
/** The longer side in pixels and the quality that are tried, until an image is small enough. */
const ATTEMPTS = [
  [1920, 0.85],
  [1600, 0.7],
  [1280, 0.6],
  [900, 0.5],
  [500, 0.5],
] as const;

/** The data URL of an image for a slide, or why a file cannot become one. */
type ImageResult =
  | { readonly image: string }
  | { readonly refusal: 'bytes' | 'pixels' | 'unreadable' };

/** Resolves once the size is known. Unlike `decode`, this does not unpack the pixels. */
function loadImage(url: string): Promise<HTMLImageElement> {
  const image = new Image();
  return new Promise((resolve, reject) => {
    image.addEventListener('load', () => resolve(image));
    image.addEventListener('error', reject);
    image.src = url;
  });
}

async function redraw(image: HTMLImageElement, scale: number, quality: number): Promise<Blob> {
  const scaled = (side: number): number => Math.max(1, Math.round(side * scale));
  const canvas = new OffscreenCanvas(scaled(image.width), scaled(image.height));
  const context = canvas.getContext('2d')!;
  // Dark lines on a transparent ground would vanish in the dark theme.
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await canvas.convertToBlob({ type: 'image/webp', quality });
  // Safari cannot write WebP.
  return blob.type === 'image/webp' ? blob : canvas.convertToBlob({ type: 'image/jpeg', quality });
}

/** Scales an image down for a slide. Only its pixels are kept: no script, link or GPS position. */
export async function readImage(file: File): Promise<ImageResult> {
  if (file.size > CHOSEN_MAX.bytes) return { refusal: 'bytes' };
  const isVector = file.type === 'image/svg+xml';
  // From a blob URL, an SVG with HTML labels would make the canvas unreadable.
  const url = isVector ? await dataUrlOf(file) : URL.createObjectURL(file);
  try {
    const image = await loadImage(url);
    if (!isVector && image.width * image.height > CHOSEN_MAX.pixels) return { refusal: 'pixels' };
    for (const [side, quality] of ATTEMPTS) {
      const scale = side / Math.max(image.width, image.height);
      const blob = await redraw(image, isVector ? scale : Math.min(1, scale), quality);
      if (blob.size <= STORED_BYTES_MAX) return { image: await dataUrlOf(blob) };
    }
    return { refusal: 'unreadable' };
  } catch {
    return { refusal: 'unreadable' };
  } finally {
    URL.revokeObjectURL(url);
  }
}
