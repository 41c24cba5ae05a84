import type { AnyMode } from '../../../engine/network/latency/firstPacket.ts';

/** The colour token and the dashes of a mode's line in charts. */
export const MODE_LINES: Readonly<
  Record<AnyMode, { readonly colour: string; readonly dash: readonly number[] }>
> = {
  userspace: { colour: '--line-3', dash: [2, 4] },
  iptables: { colour: '--wait', dash: [] },
  ipvs: { colour: '--api', dash: [8, 3] },
  nftables: { colour: '--data', dash: [] },
};
