import { formatNumber } from '../../base/kit/formatNumber.ts';

/** Returns a response time as a number and its unit: µs, or ms from 10 ms on. */
export function timeText(us: number): readonly [number: string, unit: string] {
  if (us >= 10_000) return [formatNumber(Math.round(us / 1000)), 'ms'];
  return [formatNumber(Math.round(us)), 'µs'];
}
