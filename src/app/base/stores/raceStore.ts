import { create } from 'zustand';
import type { BackEnd } from '../../../engine/network/latency/responseTime.ts';
import { DEFAULT_BACK_END } from './defaultBackEnd.ts';

/** The back end of iptables that the race assumes. It changes nothing in the cluster. */
export const useBackEnd = create<BackEnd>(() => DEFAULT_BACK_END);

/** Chooses the back end that the race assumes. */
export function setBackEnd(backEnd: BackEnd): void {
  useBackEnd.setState(backEnd, true);
}
