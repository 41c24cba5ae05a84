/** Makes the browser ask before it leaves the page, whenever typed text would be lost. */
export function guardLeaving(isLosing: () => boolean, signal: AbortSignal): void {
  window.addEventListener('beforeunload', (e) => void (isLosing() && e.preventDefault()), {
    signal,
  });
}

/**
 * Ctrl+W deletes a word in a shell, but closes a browser's tab. The page sees only the Ctrl, and that
 * tells it apart from a link or a reload.
 */
export function guardControlW(
  terminal: Element,
  hasText: () => boolean,
  signal: AbortSignal,
): void {
  let isHeld = false;
  const note = ({ ctrlKey, target }: KeyboardEvent | PointerEvent): void => {
    isHeld = ctrlKey && terminal.contains(target as Node);
  };
  for (const type of ['keydown', 'keyup', 'pointerdown'] as const)
    window.addEventListener(type, note, { capture: true, signal });
  guardLeaving(() => isHeld && hasText(), signal);
}
