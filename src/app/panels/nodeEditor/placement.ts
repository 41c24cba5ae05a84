import type { Size } from '../../base/kit/geometry.ts';

type Edges = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;

/** The distance to the edges of the window and to other parts, px. */
const GAP = 8;
/** A pencil further below the top of the workers' band is not in the first row, px. */
const FIRST_ROW = 48;

export interface Surroundings {
  readonly window: Size;
  /** The control plane's band without its gutter. */
  readonly plane: Edges;
  readonly workers: Edges;
  /** The button that opens the editor. */
  readonly button: Edges | undefined;
}

/** Moves a box into the window, and adds the line from it down to a button. */
function inWindow(
  box: Size & { left: number; top: number },
  window: Size,
  button: Edges | undefined,
) {
  const left = Math.max(GAP, Math.min(box.left, window.width - GAP - box.width));
  const top = Math.max(0, Math.min(box.top, window.height - box.height));
  const stemLeft = button ? (button.left + button.right) / 2 - left : 0;
  const reaches = button && stemLeft > 0 && stemLeft < box.width;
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
export function placeEditor(size: Size, { window, plane, workers, button }: Surroundings) {
  const below = workers.bottom + GAP;
  const goesBelow = size.height > workers.top && below + size.height <= window.height;
  const top = goesBelow ? below : Math.min(plane.top, plane.bottom + GAP - size.height);
  const target = button && button.top - workers.top < FIRST_ROW ? button : undefined;
  return inWindow({ ...size, left: plane.right - size.width, top }, window, target);
}

/** Places the form for a new node above its button, if the map has one. */
export function placeForm(size: Size, around: Surroundings) {
  const { window, button } = around;
  if (!button) return placeEditor(size, around);
  return inWindow(
    { ...size, left: button.left - GAP, top: button.top - GAP - size.height },
    window,
    button,
  );
}
