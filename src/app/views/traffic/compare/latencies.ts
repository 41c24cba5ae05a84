import type { Figure } from '../../../../engine/network/latency/figures.ts';
import { nearestReply } from '../../../../engine/network/latency/figures.ts';
import type { AnyMode } from '../../../../engine/network/latency/firstPacket.ts';
import type { BackEnd } from '../../../../engine/network/latency/responseTime.ts';
import {
  BACK_ENDS,
  basisOf,
  MODES_BY_AGE,
  responseTime,
} from '../../../../engine/network/latency/responseTime.ts';

/** Number of quantiles that describe a distribution. */
const SHARES = 60;

/** The times to the response of one mode's new connections, µs. */
export interface Latency {
  readonly mode: AnyMode;
  readonly basis: ReturnType<typeof basisOf>;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  /** Quantiles at equal distances, from the fastest to the slowest. */
  readonly quantiles: readonly number[];
  /** Our measurements for exactly this number of Services. */
  readonly figures: readonly Figure[];
}

function measured(mode: AnyMode, services: number, backEnd: BackEnd): readonly Figure[] {
  if (mode === 'ipvs') return [];
  const row = nearestReply(mode === 'iptables' ? backEnd : mode, services);
  if (row.services !== services) return [];
  return [
    { share: 0.5, us: row.p50 },
    { share: 0.9, us: row.p90 },
    { share: 0.99, us: row.p99 },
  ];
}

/** Returns the distribution of each mode, for a number of Services. */
export function latencies(services: number, backEnd: BackEnd): readonly Latency[] {
  const model = BACK_ENDS[backEnd];
  return MODES_BY_AGE.map((mode) => {
    const at = (share: number): number => responseTime(model, mode, services, share).total;
    return {
      mode,
      basis: basisOf(model, mode),
      p50: at(0.5),
      p90: at(0.9),
      p99: at(0.99),
      quantiles: Array.from({ length: SHARES }, (_, i) => at((i + 0.5) / SHARES)),
      figures: measured(mode, services, backEnd),
    };
  });
}
