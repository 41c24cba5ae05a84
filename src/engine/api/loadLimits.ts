import { MINUTE } from '../sim/time.ts';

/** The highest rate of a load, per second. A share link may carry any; a higher one would stall the clock. */
export const RATE_MAX = 1000;

/** A spike multiplies a load's rate by this factor, for this long. */
export const SPIKE_FACTOR = 10;
export const SPIKE_US = MINUTE;
