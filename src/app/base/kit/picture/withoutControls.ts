import { flushSync } from 'react-dom';
import { setSaving } from './saving.ts';

/** A picture that gains space measures it in one frame, is laid out in the next, and then moves its camera. */
const FRAMES_TO_DRAW = 3;

async function redraw(isSaving: boolean): Promise<void> {
  flushSync(() => setSaving(isSaving));
  for (let frame = 0; frame < FRAMES_TO_DRAW; frame++) await new Promise(requestAnimationFrame);
}

/** Returns a function that scrolls an element and its parts back to where they are now. */
function noteScrolling(root: HTMLElement): () => void {
  const scrolled = [root, ...root.querySelectorAll('*')]
    .map((part) => ({ part, left: part.scrollLeft, top: part.scrollTop }))
    .filter(({ left, top }) => left !== 0 || top !== 0);
  return () => scrolled.forEach(({ part, ...to }) => part.scrollTo({ ...to, behavior: 'instant' }));
}

/** Returns a function that restores the keyboard focus. If React has remounted the control, it is found by its `data-id`. */
function noteKeyboardFocus(root: HTMLElement): () => void {
  const focused = document.activeElement as HTMLElement;
  return () => {
    if (document.activeElement !== document.body) return;
    const twin = root.querySelector<HTMLElement>(`[data-id="${focused.dataset['id']}"]`);
    (focused.isConnected ? focused : twin)?.focus({ preventScroll: true });
  };
}

/** Calls `copy` while an element is drawn without its controls, and then leaves it as it was. */
export async function withoutControls<T>(root: HTMLElement, copy: () => Promise<T>): Promise<T> {
  const restorers = [noteScrolling(root), noteKeyboardFocus(root)];
  try {
    await redraw(true);
    return await copy();
  } finally {
    await redraw(false);
    for (const restore of restorers) restore();
  }
}
