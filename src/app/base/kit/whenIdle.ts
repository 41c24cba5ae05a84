import { pageClock } from './pageClock.ts';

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
  return pageClock.after(SOON_MS, work);
}
