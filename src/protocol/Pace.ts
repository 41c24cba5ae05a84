/**
 * The speed of the cluster's clock: virtual seconds per second, `max` for full speed, or `story`.
 * At `story` the clock pauses after each step that produced rows of a user's chain until the page
 * sends `shown`; gaps in such a chain pass quickly.
 */
export type Pace = 'story' | 0.1 | 1 | 10 | 100 | 1000 | 'max';

/** Returns whether a pace is above x10: the map then shows rates instead of single messages. */
export function isFast(pace: Pace): boolean {
  return pace === 'max' || (pace !== 'story' && pace > 10);
}
