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

/** Inserts an item before index `i`. Avoids `splice`, which allocates, at the end. */
export function insertAt<T>(items: T[], i: number, item: T): void {
  if (i === items.length) items.push(item);
  else items.splice(i, 0, item);
}

/** Removes the item at index `i`. */
export function removeAt(items: unknown[], i: number): void {
  if (i === items.length - 1) items.pop();
  else if (i === 0) items.shift();
  else items.splice(i, 1);
}
