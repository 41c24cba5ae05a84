import type { MarkName } from '../../../base/kit/marks.ts';

/** A mark to draw or erase at a position, in device pixels of the canvas. */
export interface Stamp {
  readonly x: number;
  readonly y: number;
  readonly mark: MarkName | undefined;
}

/** A full redraw: the sizes of the canvas, a slot and a mark, in device pixels. */
export interface Sheet {
  readonly width: number;
  readonly height: number;
  readonly edge: number;
  readonly size: number;
  readonly stamps: readonly Stamp[];
}

/** Messages from the page to the worker that draws the marks while the picture is still. */
export type ToStamper =
  | {
      readonly say: 'canvas';
      readonly canvas: OffscreenCanvas;
    }
  /** The worker responds with `n` once the sheet is drawn. */
  | {
      readonly say: 'sheet';
      readonly n: number;
      readonly sheet: Sheet;
      readonly colours: Readonly<Record<string, string>>;
    }
  | { readonly say: 'stamps'; readonly stamps: readonly Stamp[] };
