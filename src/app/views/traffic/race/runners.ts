import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import { isProxyMode } from '../../../../engine/api/ProxyMode.ts';
import type { BackEnd, ResponseTime } from '../../../../engine/network/latency/responseTime.ts';
import {
  BACK_ENDS,
  basisOf,
  growingRules,
  responseTime,
} from '../../../../engine/network/latency/responseTime.ts';
import { SERVICES_MAX } from '../../../../protocol/servicesMax.ts';

/** The axis ends at a multiple of this, µs. */
const AXIS_STEP_US = 100;

const RUNGS_MIN = 4;
const RUNGS_MAX = 34;

/** Two times are a tie below this ratio. */
const TIE = 1.05;

/** One mode in the race. */
export interface Runner extends ResponseTime {
  readonly mode: Dataplane;
  readonly services: number;
  readonly basis: ReturnType<typeof basisOf>;
  /** The number of Service rules that the client's packet is compared with. */
  readonly compared: number;
}

/** Returns the median request of each mode. */
export function runners(services: number, backEnd: BackEnd): readonly Runner[] {
  const model = BACK_ENDS[backEnd];
  return DATAPLANES.map((mode) => {
    const time = responseTime(model, mode, services);
    return {
      ...time,
      mode,
      services,
      basis: basisOf(model, mode),
      compared: Math.ceil(growingRules(mode, services).rules),
    };
  });
}

/** Returns the shortest time among kube-proxy's modes. That of ebpf is too low by an unknown amount. */
export function fastestUs(all: readonly Runner[]): number {
  return Math.min(...all.filter((r) => isProxyMode(r.mode)).map((r) => r.total));
}

/** Returns the modes of kube-proxy that are fastest or tie with the fastest. */
export function winners(all: readonly Runner[]): readonly Dataplane[] {
  const tied = all.filter((r) => r.total < TIE * fastestUs(all));
  return tied.map((r) => r.mode).filter(isProxyMode);
}

/** Returns the end of the time axis, µs. It fits the slowest kernel mode at the slider's end. */
export function axisEnd(backEnd: BackEnd): number {
  const kernel = runners(SERVICES_MAX, backEnd).filter((r) => r.proxy === 0);
  return Math.ceil(Math.max(...kernel.map((r) => r.total)) / AXIS_STEP_US) * AXIS_STEP_US;
}

/** Returns the rungs that are drawn for a number of rules. Not to scale, so that 500 already show. */
export function rungsFor(compared: number): number {
  const most = growingRules('iptables', SERVICES_MAX).rules;
  return Math.round(RUNGS_MIN + (RUNGS_MAX - RUNGS_MIN) * Math.sqrt(compared / most));
}

/** Returns the key of the race's conclusion, and the ratio that it names. */
export function verdictOf(all: readonly Runner[]): { key: 'tie' | 'grown'; times: string } {
  const us = (mode: Dataplane): number => all.find((r) => r.mode === mode)!.total;
  const tie = us('iptables') < TIE * us('nftables');
  const times = us(tie ? 'userspace' : 'iptables') / us('nftables');
  return { key: tie ? 'tie' : 'grown', times: times.toFixed(1) };
}
