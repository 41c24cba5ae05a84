/** Delay used in browsers without `requestIdleCallback`, ms. */
const SOON_MS = 300;

/**
 * Calls `work` when the page has nothing to do, after `timeout` ms at the latest. Safari has no
 * `requestIdleCallback`. Returns a cancel function.
 */
export function whenIdle(work: () => void, timeout: number): () => void {
  if (typeof window.requestIdleCallback === 'function') {
    const idle = window.requestIdleCallback(work, { timeout });
    return () => window.cancelIdleCallback(idle);
  }
  const timer = window.setTimeout(work, SOON_MS);
  return () => window.clearTimeout(timer);
}
