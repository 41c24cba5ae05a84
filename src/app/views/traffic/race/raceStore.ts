import { create } from 'zustand';
import type { BackEnd } from '../../../../engine/network/latency/responseTime.ts';

interface RaceChoice {
  readonly backEnd: BackEnd;
}

/** The race's settings. They change nothing in the cluster, and are kept while the race is closed. */
export const useRace = create<RaceChoice>(() => ({
  backEnd: 'iptables-legacy',
}));

/** Chooses the back end of iptables. */
export function chooseBackEnd(backEnd: BackEnd): void {
  useRace.setState({ backEnd });
}
