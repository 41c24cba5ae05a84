/** A pointer that moves farther than this while it is down is dragging, px. */
const DRAG_DISTANCE = 4;

/**
 * Makes a press on a button end on that button, even if it moves away in between. Pictures are laid
 * out again whenever the cluster changes, and the click would be lost. Dragging away still cancels it.
 */
export function holdPresses(page: Window): void {
  let press: { target: Element; x: number; y: number } | undefined;
  const hold = ({ target, pointerType, pointerId, isTrusted, x, y }: PointerEvent): void => {
    // The browser captures touches by itself.
    const isHeld = isTrusted && pointerType === 'mouse' && target instanceof Element;
    const isButton = isHeld && target.closest('button, [role=button], [role=treeitem]');
    press = isButton ? { target, x, y } : undefined;
    press?.target.setPointerCapture(pointerId);
  };
  const release = ({ pointerId, x, y }: PointerEvent): void => {
    if (!press?.target.hasPointerCapture(pointerId)) return;
    if (Math.hypot(x - press.x, y - press.y) > DRAG_DISTANCE)
      press.target.releasePointerCapture(pointerId);
  };
  page.addEventListener('pointerdown', hold, true);
  page.addEventListener('pointermove', release, true);
}
