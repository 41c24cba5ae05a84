import type { Constant, LatencyModel, Points } from './LatencyModel.ts';
import type { SyncCosts } from './syncCosts.ts';
import { eachRun, EBPF_SYNC, IPVS_SYNC, MEASURED_SYNCS } from './syncCosts.ts';

function own(value: Points, source: string): Constant<Points> {
  return { value, source, basis: 'measured' };
}

function published(value: Points, source: string): Constant<Points> {
  return { value, source, basis: 'published' };
}

/** The same machine with iptables-nft. */
const MEASURED_NFT_SYNCS: SyncCosts = {
  ...MEASURED_SYNCS,
  iptables: {
    full: own(
      [
        [1, 9],
        [10, 18],
        [100, 51],
        [1000, 723],
        [5000, 23_937],
      ],
      'ownNftRestore',
    ),
    partial: own(
      [
        [1, 37],
        [10, 29],
        [100, 34],
        [1000, 89],
        [5000, 488],
        [10_000, 1666],
        [20_000, 5880],
        [30_000, 24_359],
      ],
      'ownNftPartialRestore',
    ),
  },
};

/**
 * Sync times published by others, on their machines and kernels. None cover fewer than some
 * thousand Services; that range uses our own measurement.
 */
const PUBLISHED_SYNCS: SyncCosts = {
  iptables: {
    full: published(
      [
        [1, 9],
        [100, 51],
        [1000, 723],
        [10_000, 40_123],
      ],
      'restartIptables',
    ),
    partial: published(
      [
        [0, 8],
        [10_000, 190],
      ],
      'restoreLine',
    ),
  },
  nftables: {
    full: published(
      [
        [1, 15],
        [100, 55],
        [1000, 609],
        [5006, 132_956],
        [10_000, 194_380],
        [44_125, 1_003_896],
      ],
      'restartNftables',
    ),
    partial: published(
      [
        [1, 8],
        [1000, 30],
        [10_000, 141],
        [44_128, 1328],
      ],
      'oneMoreNftables',
    ),
  },
  ipvs: IPVS_SYNC,
  ebpf: EBPF_SYNC,
  userspace: eachRun(
    published(
      [
        [0, 50],
        [30_000, 50],
      ],
      'oneRun',
    ),
  ),
};

/** Costs of syncs that go with each set of constants. They are calibrated to `syncFigures.ts`. */
export const SYNC_MODELS: Readonly<Record<LatencyModel['id'], SyncCosts>> = {
  published: PUBLISHED_SYNCS,
  measured: MEASURED_SYNCS,
  measuredNft: MEASURED_NFT_SYNCS,
};
