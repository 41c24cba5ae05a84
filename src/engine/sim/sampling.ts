import { MINUTE, SECOND } from './time.ts';

/** The interval of the histories of usage and load. Samples are at multiples of it. */
export const SAMPLE_US = 5 * SECOND;

/** The length of these histories. */
export const HISTORY_US = 15 * MINUTE;
