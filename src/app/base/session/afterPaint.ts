import { pageClock } from '../kit/pageClock.ts';

/** Timeout for a page that does not paint (a hidden tab, an off-screen frame), ms. */
const UNSEEN_MS = 1000;

/** Calls back once the browser has painted what was just changed. Returns a cancel function. */
export function afterPaint(f: () => void): () => void {
  let done = false;
  const once = (): void => {
    if (done) return;
    done = true;
    cancelUnseen();
    f();
  };
  const cancelUnseen = pageClock.after(document.hidden ? 0 : UNSEEN_MS, once);
  // The task after an animation frame comes after its paint.
  requestAnimationFrame(() => pageClock.after(0, once));
  return () => {
    done = true;
    cancelUnseen();
  };
}
