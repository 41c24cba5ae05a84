import { create } from 'zustand';
import type { BackEnd } from '../../../../engine/network/latency/responseTime.ts';

interface RaceChoice {
  /** The number of Services to race with; undefined for the cluster's own. */
  readonly services: number | undefined;
  readonly backEnd: BackEnd;
}

/** The race's settings. They change nothing in the cluster, and are kept while the race is closed. */
export const useRace = create<RaceChoice>(() => ({
  services: undefined,
  backEnd: 'iptables-legacy',
}));
