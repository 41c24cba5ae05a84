import type { AnyMode } from '../../../../engine/network/latency/firstPacket.ts';
import type { BackEnd, ResponseTime } from '../../../../engine/network/latency/responseTime.ts';
import {
  BACK_ENDS,
  basisOf,
  growingRules,
  MODES_BY_AGE,
  responseTime,
} from '../../../../engine/network/latency/responseTime.ts';

/** The end of the time axis, µs. It holds the slowest mode at the slider's end. */
export const AXIS_US = 600;

/** Two times are a tie below this ratio. */
const TIE = 1.05;

/** One mode in the race. */
export interface Runner extends ResponseTime {
  readonly mode: AnyMode;
  readonly basis: ReturnType<typeof basisOf>;
  /** The number of Service rules that the client's packet is compared with. */
  readonly compared: number;
  /** Its time with iptables-nft, if that is clearly longer. */
  readonly withNft: number | undefined;
}

/** Returns the median request of each mode. */
export function runners(services: number, backEnd: BackEnd): readonly Runner[] {
  const model = BACK_ENDS[backEnd];
  return MODES_BY_AGE.map((mode) => {
    const time = responseTime(model, mode, services);
    const nft = responseTime(BACK_ENDS['iptables-nft'], mode, services).total;
    return {
      ...time,
      mode,
      basis: basisOf(model, mode),
      compared: Math.ceil(growingRules(mode, services).rules),
      withNft: nft > TIE * time.total ? nft : undefined,
    };
  });
}

/** Returns the key of the race's conclusion, and the ratio that it names. */
export function verdictOf(all: readonly Runner[]): { key: 'tie' | 'grown'; times: string } {
  const us = (mode: AnyMode): number => all.find((r) => r.mode === mode)!.total;
  const tie = us('iptables') < TIE * us('nftables');
  const times = us(tie ? 'userspace' : 'iptables') / us('nftables');
  return { key: tie ? 'tie' : 'grown', times: times.toFixed(1) };
}
