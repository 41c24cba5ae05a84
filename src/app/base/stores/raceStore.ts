import type { BackEnd } from '../../../engine/network/latency/responseTime.ts';
import { createPinnable } from '../kit/pinnable.ts';

/** The back end of iptables that the race assumes. It changes nothing in the cluster. */
export const useBackEnd = createPinnable<BackEnd>(() => 'iptables-legacy');

/** Chooses the back end that the race assumes. */
export function setBackEnd(backEnd: BackEnd): void {
  useBackEnd.setState(backEnd, true);
}
