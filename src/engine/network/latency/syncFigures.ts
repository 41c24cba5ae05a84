import type { ProxyMode } from '../../api/ProxyMode.ts';
import type { LatencyModel } from './LatencyModel.ts';

/** A measured sync. */
export interface SyncFigure {
  readonly model: LatencyModel['id'];
  readonly mode: ProxyMode;
  readonly full: boolean;
  readonly services: number;
  readonly ms: number;
  /** Runs of the tool that writes rules: one, except in the userspace mode. */
  readonly runs: number;
  /** The source of the figure. */
  readonly by: string;
}

type Row = readonly [
  ProxyMode,
  full: boolean,
  services: number,
  ms: number,
  by: string,
  runs?: number,
];

const PUBLISHED: readonly Row[] = [
  ['iptables', true, 10_000, 40_123, 'kubernetes pull 130119'],
  ['nftables', true, 5006, 132_956, 'kubernetes issue 135639, Linux 6.12'],
  ['nftables', true, 10_000, 194_380, 'kubernetes pull 130119'],
  ['nftables', true, 44_125, 1_003_896, 'kubernetes issue 139513'],
  ['nftables', false, 10_000, 141, 'kubernetes pull 126013'],
  ['nftables', false, 44_128, 1328, 'kubernetes issue 139513'],
  ['ipvs', true, 2500, 15_000, 'kubernetes pull 93445'],
  ['ipvs', false, 1500, 730, 'kubernetes issue 84906'],
  // Each Service with an external address: four rules, looked for one by one.
  ['userspace', true, 1500, 295_585, 'kubernetes issue 85416', 6000],
  ['userspace', true, 100, 40_000, 'kubernetes issue 20479', 800],
];

/** Numbers of Services at which we measured syncs; with fewer, the tool's startup dominates. */
const SERVICES = [100, 1000, 5000, 10_000, 20_000, 30_000];

type Cells = readonly [model: LatencyModel['id'], ProxyMode, full: boolean, ms: readonly number[]];

/** Our own measurement: medians, the start of the tool included. */
const OWN: readonly Cells[] = [
  ['measured', 'iptables', true, [28, 90, 608, 2437, 7996, 14_321]],
  ['measured', 'iptables', false, [13, 65, 554, 795, 2165, 2589]],
  ['measured', 'nftables', true, [55, 609, 30_721, 146_849]],
  ['measured', 'nftables', false, [12, 30, 181, 381, 1366, 2432]],
  ['measured', 'userspace', false, [7, 15, 77, 123, 273, 393]],
  ['measuredNft', 'iptables', true, [51, 723, 23_937]],
  ['measuredNft', 'iptables', false, [34, 89, 488, 1666, 5880, 24_359]],
];

/** Syncs that were timed, by others and by ourselves. The models are calibrated to them, so they are no independent check. */
export const SYNC_FIGURES: readonly SyncFigure[] = [
  ...PUBLISHED.map(([mode, full, services, ms, by, runs = 1]): SyncFigure => ({
    model: 'published',
    mode,
    full,
    services,
    ms,
    by,
    runs,
  })),
  ...OWN.flatMap(([model, mode, full, all]) =>
    all.map((ms, i): SyncFigure => {
      const services = SERVICES[i]!;
      return { model, mode, full, services, ms, by: 'our own measurement', runs: 1 };
    }),
  ),
];
