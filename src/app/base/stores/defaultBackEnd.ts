import type { BackEnd } from '../../../engine/network/latency/responseTime.ts';

/** The back end of iptables that the race assumes unless another is chosen. */
export const DEFAULT_BACK_END: BackEnd = 'iptables-legacy';
