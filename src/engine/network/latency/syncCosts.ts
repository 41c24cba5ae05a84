import type { Dataplane } from '../../api/Dataplane.ts';
import type { Constant, Points } from './LatencyModel.ts';
import { along } from './LatencyModel.ts';

/** How long syncs of a mode take by number of Services, ms. */
interface SyncCost {
  /** All rules are written. */
  readonly full: Constant<Points>;
  /** One Service changed. */
  readonly partial: Constant<Points>;
}

/** By mode; of the userspace mode for each run of `iptables`. */
export type SyncCosts = Readonly<Record<Dataplane, SyncCost>>;

/** `full` and `partial` are equal: it is the same run of `iptables`. */
export function eachRun(run: Constant<Points>): SyncCost {
  return { full: run, partial: run };
}

/** ipvs was not available for measuring. A new Service costs at least one more run of `ipset`. */
export const IPVS_SYNC: SyncCost = {
  full: {
    value: [
      [0, 11],
      [2500, 15_000],
    ],
    source: 'ipsetRuns',
    basis: 'published',
  },
  partial: {
    value: [
      [0, 11],
      [1500, 730],
    ],
    source: 'ipvsResync',
    basis: 'published',
  },
};

/** Cilium's claim of 50,000 Services a second. A change writes only the entries of its Service. */
const MS_PER_SERVICE = 1000 / 50_000;

/** We did not measure an agent. */
export const EBPF_SYNC: SyncCost = {
  full: {
    value: [
      [1, MS_PER_SERVICE],
      [50_000, 1000],
    ],
    source: 'ciliumRate',
    basis: 'published',
  },
  partial: {
    value: [
      [1, MS_PER_SERVICE],
      [50_000, MS_PER_SERVICE],
    ],
    source: 'ciliumOneService',
    basis: 'assumed',
  },
};

/** Sync times measured with iptables-legacy; used by a cluster's kube-proxies. */
export const MEASURED_SYNCS: SyncCosts = {
  iptables: {
    full: {
      value: [
        [1, 11],
        [100, 28],
        [1000, 90],
        [5000, 608],
        [10_000, 2437],
        [20_000, 7996],
        [30_000, 14_321],
      ],
      source: 'ownRestore',
      basis: 'measured',
    },
    partial: {
      value: [
        [1, 8],
        [100, 13],
        [1000, 65],
        [5000, 554],
        [10_000, 795],
        [20_000, 2165],
        [30_000, 2589],
      ],
      source: 'ownPartialRestore',
      basis: 'measured',
    },
  },
  nftables: {
    full: {
      value: [
        [1, 15],
        [100, 55],
        [1000, 609],
        [5000, 30_721],
        [10_000, 146_849],
      ],
      source: 'ownTransaction',
      basis: 'measured',
    },
    partial: {
      value: [
        [1, 8],
        [100, 12],
        [1000, 30],
        [5000, 181],
        [10_000, 381],
        [20_000, 1366],
        [30_000, 2432],
      ],
      source: 'ownElements',
      basis: 'measured',
    },
  },
  ipvs: IPVS_SYNC,
  ebpf: EBPF_SYNC,
  userspace: eachRun({
    value: [
      [1, 8],
      [100, 7],
      [1000, 15],
      [5000, 77],
      [10_000, 123],
      [20_000, 273],
      [30_000, 393],
    ],
    source: 'ownOneRule',
    basis: 'measured',
  }),
};

/** Returns a sync's duration in ms. `runs` counts the runs of the tool that writes the rules. */
export function syncMs(
  costs: SyncCosts,
  mode: Dataplane,
  services: number,
  { full, runs = 1 }: { readonly full: boolean; readonly runs?: number | undefined },
): number {
  return runs * along(costs[mode][full ? 'full' : 'partial'].value, services);
}
