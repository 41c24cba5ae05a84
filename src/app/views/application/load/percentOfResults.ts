import type { EndlessLoad } from '../../../../protocol/load.ts';
import { percentOf } from '../../../../protocol/percentOf.ts';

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
