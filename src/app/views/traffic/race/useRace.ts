import { useRef } from 'react';
import type { BackEnd } from '../../../../engine/network/latency/responseTime.ts';
import type { ServiceCount } from '../path/assumed.ts';
import type { Faults } from './faults.ts';
import { axisEnd, runners } from './runners.ts';
import { useRaceClock } from './useRaceClock.ts';

/** Runs one request in each mode on one clock, for any number of Services. */
export function useRace(count: ServiceCount, backEnd: BackEnd, faults: Faults | undefined) {
  const root = useRef<HTMLDivElement>(null);
  const all = runners(count.services, backEnd);
  const axisUs = axisEnd(backEnd);
  const ownUs = runners(count.own, backEnd).find((r) => r.mode === 'iptables')!.total;
  const times = all.map((r) => (faults?.byMode[r.mode] ? 0 : r.total));
  const clock = useRaceClock(root, Math.min(axisUs, Math.max(...times)));
  return { root, count, faults, all, axisUs, ownUs, ...clock };
}
