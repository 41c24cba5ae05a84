/** Timeout for a page that does not paint (a hidden tab, an off-screen frame), ms. */
const UNSEEN_MS = 1000;

/** Calls back once the browser has painted what was just changed. Returns a cancel function. */
export function afterPaint(f: () => void): () => void {
  let done = false;
  const once = (): void => {
    if (done) return;
    done = true;
    window.clearTimeout(unseen);
    f();
  };
  const unseen = window.setTimeout(once, document.hidden ? 0 : UNSEEN_MS);
  // The task after an animation frame comes after its paint.
  requestAnimationFrame(() => window.setTimeout(once));
  return () => {
    done = true;
    window.clearTimeout(unseen);
  };
}
