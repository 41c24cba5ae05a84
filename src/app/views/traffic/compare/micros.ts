import { formatNumber } from '../../../base/kit/formatNumber.ts';

/** µs as a short number: `<1`, `8`, `1 310`. */
export function micros(us: number): string {
  if (us > 0 && us < 0.5) return '<1';
  return formatNumber(Math.round(us));
}

/** A tick of an axis: `50`, `1 ms`. */
export function axisMicros(us: number): string {
  return us >= 1000 ? `${us / 1000} ms` : String(us);
}
