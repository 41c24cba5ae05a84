import { pageClock } from '../kit/pageClock.ts';
import { readTime, useTime } from './timeStore.ts';

/** Bounds on the interval between calls at any clock speed, ms. */
const LEAST_MS = 400;
const MOST_MS = 1500;

const second = (): number => Math.floor(readTime().now / 1e6);

/**
 * Calls `write` in the frame in which a virtual second begins, and in every frame while paused.
 * This batches non-urgent updates, so that most frames cause no browser work. While
 * `isIdle`, it leaves out the seconds in which only time has passed. Returns an unsubscribe function.
 */
export function onSeconds(write: () => void, isIdle?: () => boolean): () => void {
  let last = pageClock.now();
  let reported = second();
  let hasChanged = false;
  return useTime.subscribe(({ running, unchanged }) => {
    hasChanged ||= !unchanged;
    if (!hasChanged && isIdle?.()) return;
    const passed = pageClock.now() - last;
    const due = second() === reported ? passed >= MOST_MS : passed >= LEAST_MS;
    if (running && !due) return;
    last = pageClock.now();
    reported = second();
    hasChanged = false;
    write();
  });
}
