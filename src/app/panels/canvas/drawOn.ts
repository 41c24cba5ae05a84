import { forgetColours } from '../../base/kit/colours.ts';

/** A canvas that is redrawn on demand. */
export interface Drawing {
  /** Requests a redraw with the next animation frame. */
  readonly ask: () => void;
  /** Requests a redraw from scratch. */
  readonly renew: () => void;
  readonly end: () => void;
}

/** Calls back when a canvas is resized or the theme changes. Returns a cleanup function. */
export function watchLook(el: Element, resize: () => void, recolour: () => void): () => void {
  const resized = new ResizeObserver(resize);
  resized.observe(el);
  const themed = new MutationObserver(() => {
    forgetColours();
    recolour();
  });
  themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  return () => {
    resized.disconnect();
    themed.disconnect();
  };
}

/**
 * Matches a canvas to its container's size and pixel ratio, and redraws it on request, resize or
 * theme change. `draw` gets `fresh` when the canvas is blank, and returns whether it needs another
 * frame.
 */
export function drawOn(
  el: HTMLCanvasElement,
  draw: (g: CanvasRenderingContext2D, fresh: boolean) => boolean,
): Drawing {
  const g = el.getContext('2d')!;
  let asked = 0;
  let fresh = true;
  const ask = (): void => {
    asked ||= requestAnimationFrame(() => {
      asked = 0;
      const begin = fresh;
      fresh = false;
      if (draw(g, begin)) ask();
    });
  };
  const renew = (): void => {
    fresh = true;
    ask();
  };
  const resize = (): void => {
    el.width = Math.round(el.clientWidth * window.devicePixelRatio);
    el.height = Math.round(el.clientHeight * window.devicePixelRatio);
    renew();
  };
  const unwatch = watchLook(el, resize, renew);
  const end = (): void => {
    cancelAnimationFrame(asked);
    unwatch();
  };
  return { ask, renew, end };
}
