import { goDuration } from '../../../engine/go/duration.ts';

/**
 * Returns milliseconds of `10m`, `1h30m`, `500ms`, or of a number of milliseconds; NaN for negative
 * durations and other text.
 */
export function durationMs(duration: string | number): number {
  const ms = typeof duration === 'number' ? duration : (goDuration(duration) ?? Number.NaN) / 1000;
  return ms >= 0 ? ms : Number.NaN;
}
