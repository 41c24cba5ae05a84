/**
 * Returns an empty array that is laid out for values of any type. `[]` is laid out for integers and
 * changes with its first other value, so that hot code has to be compiled for both layouts.
 */
export function emptyArray<T>(): T[] {
  return [null as T].slice(1);
}
