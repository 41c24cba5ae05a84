import type { EndlessLoad } from '../../../protocol/load.ts';

/** Returns a part in whole per cent, which is 0 only for none and 100 only for all. */
export function percentOf(part: number, all: number): number {
  if (part === 0 || part === all) return part === 0 ? 0 : 100;
  return Math.min(99, Math.max(1, Math.round((100 * part) / all)));
}

/** Returns the part of the last ten seconds' requests that pass a test, in per cent. */
export function percentOfResults(
  { results }: EndlessLoad,
  test: (status: number) => boolean,
): number {
  const all = results.reduce((n, r) => n + r.recent, 0);
  const part = results.reduce((n, r) => n + (test(r.status) ? r.recent : 0), 0);
  return percentOf(part, all);
}

/** Returns whether an HTTP status is 2xx. */
export const isSuccess = (status: number): boolean => status >= 200 && status < 300;
