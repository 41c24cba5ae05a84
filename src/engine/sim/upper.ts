/** Returns the number of keys ≤ key. */
export function upper<K extends string | number>(keys: readonly K[], key: K): number {
  // One loop for each type: a comparison that has seen both is compiled as a generic call.
  if (typeof key === 'number') return upperNumber(keys as readonly number[], key);
  let lo = 0;
  let hi = keys.length;
  while (lo < hi) {
    const mid = (lo + hi) >> 1;
    if (keys[mid]! <= key) lo = mid + 1;
    else hi = mid;
  }
  return lo;
}

function upperNumber(keys: readonly number[], key: number): number {
  let lo = 0;
  let hi = keys.length;
  // Most numeric keys are serial numbers, and the newest is used most.
  if (hi === 0 || keys[hi - 1]! <= key) return hi;
  while (lo < hi) {
    const mid = (lo + hi) >> 1;
    if (keys[mid]! <= key) lo = mid + 1;
    else hi = mid;
  }
  return lo;
}
