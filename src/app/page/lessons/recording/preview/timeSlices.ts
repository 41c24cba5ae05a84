import { pageClock } from '../../../../base/kit/pageClock.ts';

/** The longest time that long work keeps the main thread before input gets a turn, ms. */
const SLICE_MS = 40;

/** Resolves in a later task, so that input and a frame can come first. */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => void pageClock.after(0, resolve));
}

/** Returns a function to await between the steps of long work. It waits only when a slice is over. */
export function timeSlices(): () => Promise<void> | undefined {
  let began = pageClock.now();
  return () => {
    if (pageClock.now() - began < SLICE_MS) return undefined;
    return nextTask().then(() => void (began = pageClock.now()));
  };
}
