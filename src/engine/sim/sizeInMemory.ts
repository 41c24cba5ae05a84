/** What a field takes beside its text. */
const FIELD = 16;

/** From this size on, a history that is only limited by its length would take too much memory. */
export const LARGE_BYTES = 8 * 1024;

/**
 * Estimates the bytes that plain data takes, without reading any character. It stops adding once
 * the sum has reached `enough`.
 */
export function sizeInMemory(value: unknown, enough = Infinity): number {
  if (typeof value === 'string') return FIELD + value.length;
  if (typeof value !== 'object' || value === null) return FIELD;
  let sum = FIELD;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length && sum < enough; i++)
      sum += sizeInMemory(value[i], enough - sum);
    return sum;
  }
  for (const key in value) {
    if (sum >= enough) break;
    const field = (value as Readonly<Record<string, unknown>>)[key];
    // Objects of one shape share their short keys. Longer ones are usually those of a map.
    if (key.length > FIELD) sum += key.length;
    sum += typeof field === 'string' ? FIELD + field.length : sizeInMemory(field, enough - sum);
  }
  return sum;
}

/** Returns whether plain data takes `LARGE_BYTES` or more. */
export function isLargeValue(value: unknown): boolean {
  return sizeInMemory(value, LARGE_BYTES) >= LARGE_BYTES;
}
