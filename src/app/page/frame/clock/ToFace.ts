/** The style of the clock's text, taken from its element. */
export interface FaceLook {
  /** Size of the element, px of the page. */
  readonly width: number;
  readonly height: number;
  /** Device pixels per CSS pixel. */
  readonly ratio: number;
  readonly font: string;
  readonly letterSpacing: string;
  /** Colours of the whole seconds part and of the fraction. */
  readonly colours: readonly [seconds: string, fraction: string];
  /** Number of characters of the fraction. */
  readonly digits: number;
}

/** Messages from the page to the worker that draws the clock. */
export type ToFace =
  | { readonly say: 'canvas'; readonly canvas: OffscreenCanvas }
  | { readonly say: 'look'; readonly look: FaceLook }
  /** Virtual time, µs. */
  | { readonly say: 'time'; readonly us: number };
