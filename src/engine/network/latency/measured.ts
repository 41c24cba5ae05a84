import type { Constant, LatencyModel, Points, ProxyCosts } from './LatencyModel.ts';

function own<T>(value: T, source: string): Constant<T> {
  return { value, source, basis: 'measured' };
}

const UNIFORM: Constant<Points> = {
  value: [
    [0, 0],
    [1, 1],
  ],
  source: 'uniform',
  basis: 'assumed',
};

const PROXY: ProxyCosts = {
  listenUs: own<Points>(
    [
      [0, 17.4],
      [0.5, 27],
      [0.9, 37],
      [0.99, 145],
    ],
    'ownListen',
  ),
  reachUs: own<Points>(
    [
      [0, 68],
      [0.5, 116],
      [0.9, 160],
      [0.99, 465],
    ],
    'ownReach',
  ),
  walkUs: own<Points>(
    [
      [0, 0],
      [1000, 7],
      [5000, 28],
      [10_000, 65],
      [20_000, 155],
      [30_000, 240],
    ],
    'ownUserspaceLast',
  ),
  otherServiceUs: own<Points>(
    [
      [1, 0],
      [5000, 0],
      [10_000, 27],
      [20_000, 100],
      [30_000, 125],
    ],
    'ownOtherService',
  ),
  establishedUs: own<Points>(
    [
      [0, 38],
      [0.5, 45],
      [0.9, 52],
      [0.99, 103],
    ],
    'ownProxyEstablished',
  ),
};

/** Constants measured on a small machine: iptables-legacy, 4,000 connections per cell. */
export const MEASURED: LatencyModel = {
  id: 'measured',
  base: own<Points>(
    [
      [0, 16.7],
      [0.1, 21],
      [0.5, 32.9],
      [0.9, 47.2],
      [0.99, 120],
    ],
    'ownBase',
  ),
  setupUs: {
    iptables: own(9.3, 'ownLegacyFixed'),
    nftables: own(8.9, 'ownNftablesFixed'),
    ipvs: {
      value: 12,
      source: 'instruction counts on Linux 6.12: 8 to 13% above nftables',
      basis: 'assumed',
    },
  },
  walkUs: own<Points>(
    [
      [0, 0],
      [1000, 5.5],
      [5000, 25],
      [10_000, 63],
      [20_000, 127],
      [30_000, 175],
    ],
    'ownLegacyLast',
  ),
  exchangeUs: own(42, 'ownReply'),
  establishedUs: own<Points>(
    [
      [0, 20],
      [0.5, 24],
      [0.9, 27],
      [0.99, 55],
    ],
    'ownEstablished',
  ),
  proxy: PROXY,
  positions: UNIFORM,
};

/**
 * The time to the first reply with a minimal eBPF hook, as a multiple of that of nftables. It comes
 * from other runs than `MEASURED` (`e2e/recordings/latency`), so only the ratio carries over.
 */
export const EBPF_RATIO = own(0.93, 'ownHook');

/** The same machine with iptables-nft, which most distributions have today. */
export const MEASURED_NFT: LatencyModel = {
  ...MEASURED,
  id: 'measuredNft',
  setupUs: {
    ...MEASURED.setupUs,
    iptables: own(10.8, 'ownNftFixed'),
  },
  walkUs: own<Points>(
    [
      [0, 0],
      [1000, 22.5],
      [5000, 92],
      [10_000, 241],
      [20_000, 518],
      [30_000, 667],
    ],
    'ownNftLast',
  ),
};
