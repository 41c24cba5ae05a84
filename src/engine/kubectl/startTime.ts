import { MS } from '../sim/time.ts';

/**
 * The processor time that kubectl needs to start; about 85 ms were measured. It slows a controller
 * that reacts to its own writes to the pace that it has on a real cluster.
 */
export const KUBECTL_START_US = 100 * MS;
