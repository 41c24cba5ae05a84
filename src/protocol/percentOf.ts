/** Returns a part in whole per cent, which is 0 only for none and 100 only for all. */
export function percentOf(part: number, all: number): number {
  if (part === 0 || part === all) return part === 0 ? 0 : 100;
  return Math.min(99, Math.max(1, Math.round((100 * part) / all)));
}
