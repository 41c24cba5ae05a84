/**
 * How fast the cluster's clock runs: so many virtual seconds a second, `max` as fast as it can, or
 * `story`: after each step that made rows of a user's chain the clock stands until the page says
 * that it has shown them (`shown`); the gaps of such a chain pass quickly.
 */
export type Pace = 'story' | 0.1 | 1 | 10 | 100 | 1000 | 'max';

/** Returns whether a pace is above x10: the map then shows rates instead of single messages. */
export function isFast(pace: Pace): boolean {
  return pace === 'max' || (pace !== 'story' && pace > 10);
}
