import type { MarkName } from './marks.ts';

const OF_MODE: Readonly<Record<string, MarkName>> = {
  userspace: 'p-user',
  ipvs: 'p-ipvs',
  nftables: 'p-nft',
};

/** Returns the mark of a kube-proxy mode. */
export function proxyMark(mode: string): MarkName {
  return OF_MODE[mode] ?? 'p-ipt';
}
