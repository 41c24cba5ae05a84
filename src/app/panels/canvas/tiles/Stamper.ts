import { MarkSprites } from '../../../base/kit/MarkSprites.ts';
import type { Pen } from '../../../base/kit/paintMark.ts';
import type { Sheet, Stamp } from './ToStamper.ts';

/** Puts marks on a canvas, in the page or in a worker. */
export class Stamper {
  readonly #sprites = new MarkSprites();
  #edge = 0;
  #size = 0;

  begin(g: Pen, sheet: Sheet): void {
    this.#sprites.clear();
    this.#edge = sheet.edge;
    this.#size = sheet.size;
    g.clearRect(0, 0, g.canvas.width, g.canvas.height);
    this.stamp(g, sheet.stamps);
  }

  stamp(g: Pen, stamps: readonly Stamp[]): void {
    for (const { x, y, mark } of stamps) {
      g.clearRect(x, y, this.#edge, this.#edge);
      if (!mark) continue;
      const image = this.#sprites.get(mark, this.#size);
      const inset = Math.round((this.#edge - image.width) / 2);
      g.drawImage(image, x + inset, y + inset);
    }
  }
}
