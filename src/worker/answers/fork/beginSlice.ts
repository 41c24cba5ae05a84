/** Longest time that a copy of a cluster runs before the worker handles messages again, ms. */
const SLICE_MS = 8;

/** Steps between two readings of the worker's clock. */
const LOOK_STEPS = 16;

/** Returns a function to call after each step, which returns true once the slice is over. */
export function beginSlice(): () => boolean {
  const started = performance.now();
  let steps = 0;
  return () => ++steps % LOOK_STEPS === 0 && performance.now() - started > SLICE_MS;
}
