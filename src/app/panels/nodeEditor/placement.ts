import type { Size } from '../../base/kit/geometry.ts';

type Edges = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;

/** The distance to the edges of the window and to other parts, px. */
const GAP = 8;
/** A pencil further below the top of the workers' band is not in the first row, px. */
const FIRST_ROW = 48;

export interface Surroundings {
  readonly window: Size;
  /** The lower edge of the page's top bar, whose controls stay usable. */
  readonly ceiling: number;
  /** The Pods that wait on the API line. */
  readonly waiting: readonly Edges[];
  /** The control plane's band without its gutter. */
  readonly plane: Edges;
  readonly workers: Edges;
  /** The button that opens the editor. */
  readonly button: Edges | undefined;
}

/** Moves a box into the window, and adds the line from it down to a button, unless that would cross a Pod. */
function inWindow(
  box: Size & { left: number; top: number },
  { window, ceiling, waiting, button }: Surroundings,
) {
  const left = Math.max(GAP, Math.min(box.left, window.width - GAP - box.width));
  const top = Math.max(ceiling, Math.min(box.top, window.height - box.height));
  const stemLeft = button ? (button.left + button.right) / 2 - left : 0;
  const x = left + stemLeft;
  const crosses = waiting.some((pod) => pod.left <= x && x <= pod.right);
  const reaches = button && !crosses && stemLeft > 0 && stemLeft < box.width;
  return {
    left,
    top,
    stemLeft,
    stemHeight: reaches ? Math.max(0, button.top - top - box.height) : 0,
  };
}

/**
 * Places the editor over the control plane's cards, so that the workers and the Pending Pods stay
 * visible. If it would cover workers there, it goes below them. Its line crosses no other worker.
 */
export function placeEditor(size: Size, around: Surroundings) {
  const { window, ceiling, plane, workers, button } = around;
  const below = workers.bottom + GAP;
  const goesBelow = ceiling + size.height > workers.top && below + size.height <= window.height;
  const top = goesBelow ? below : Math.min(plane.top, plane.bottom + GAP - size.height);
  const target = button && button.top - workers.top < FIRST_ROW ? button : undefined;
  return inWindow({ ...size, left: plane.right - size.width, top }, { ...around, button: target });
}

/** Places the form for a new node above its button, if the map has one. */
export function placeForm(size: Size, around: Surroundings) {
  const { button } = around;
  if (!button) return placeEditor(size, around);
  return inWindow(
    { ...size, left: button.left - GAP, top: button.top - GAP - size.height },
    around,
  );
}
