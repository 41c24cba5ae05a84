import type { MarkName } from './marks.ts';
import { paintMark } from './paintMark.ts';

/** Caches marks as images per size and theme; copying a thousand is faster than drawing them. */
export class MarkSprites {
  readonly #images = new Map<string, OffscreenCanvas>();

  clear(): void {
    this.#images.clear();
  }

  /** A square image, `size` px wide, with the mark turned by an angle in radians. */
  get(mark: MarkName, size: number, angle = 0): OffscreenCanvas {
    const edge = Math.max(1, Math.round(size));
    const key = `${mark} ${edge} ${angle.toFixed(2)}`;
    let image = this.#images.get(key);
    if (!image) {
      image = new OffscreenCanvas(edge, edge);
      paintMark(image.getContext('2d')!, mark, { x: edge / 2, y: edge / 2, size: edge, angle });
      this.#images.set(key, image);
    }
    return image;
  }
}
