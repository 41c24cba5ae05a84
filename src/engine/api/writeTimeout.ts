import { SECOND } from '../sim/time.ts';

/** The longest time that an API server spends on a write. Models: endpoints/handlers requestTimeoutUpperBound */
export const WRITE_TIMEOUT_US = 34 * SECOND;
