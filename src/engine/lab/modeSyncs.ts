import type { Dataplane } from '../api/Dataplane.ts';
import { DATAPLANES } from '../api/Dataplane.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import { MODE_TRAITS } from '../api/ProxyMode.ts';
import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import type { SyncDone, Written } from '../network/rules/written/writtenBySync.ts';
import { writtenBySync } from '../network/rules/written/writtenBySync.ts';
import type { Constant, LatencyModel } from '../network/latency/LatencyModel.ts';
import { syncMs } from '../network/latency/syncCosts.ts';
import { SYNC_MODELS } from '../network/latency/syncModels.ts';
import { backgroundPorts } from './backgroundPorts.ts';
import { mapEntries } from './mapEntries.ts';

/** Output grows linearly with the Services, so two sample sizes determine it. */
const FEW = 20;
const MORE = 30;

/** One kind of sync of a mode over a number of Services. */
export interface SyncRow {
  readonly mode: Dataplane;
  /** True for the full sync at startup; false for the sync of one new Service. */
  readonly full: boolean;
  /** Lines for `iptables-restore` or `nft`. */
  readonly lines: number;
  /** Calls of IPVS and ipset; in the userspace mode runs of `iptables`; in ebpf entries of maps. */
  readonly calls: number;
  readonly ms: number;
  readonly basis: Constant<unknown>['basis'];
}

function done(mode: ProxyMode, full: boolean, n: number): SyncDone {
  const ports = backgroundPorts(n + 1);
  if (full) return { mode, before: [], ports: ports.slice(0, n) };
  const added: ProxiedPort = ports[n]!;
  return { mode, before: ports.slice(0, n), ports, changed: [added.port.service] };
}

/** Returns the size of such a sync's output for `n` Services. */
export function writtenOver(
  config: ProxyConfig,
  mode: Dataplane,
  full: boolean,
  n: number,
): Pick<Written, 'lines' | 'calls'> {
  if (mode === 'ebpf') return { lines: 0, calls: mapEntries(1) * (full ? n : 1) };
  if (n <= MORE) return writtenBySync(done(mode, full, n), config);
  const [few, more] = [FEW, MORE].map((x) => writtenBySync(done(mode, full, x), config)) as [
    Written,
    Written,
  ];
  const grown = (what: 'lines' | 'calls'): number =>
    few[what] + ((more[what] - few[what]) * (n - FEW)) / (MORE - FEW);
  return { lines: grown('lines'), calls: grown('calls') };
}

/** Returns each mode's sync size and duration: at startup, and for one more Service. */
export function modeSyncs(
  model: LatencyModel['id'],
  services: number,
  config: ProxyConfig,
): readonly SyncRow[] {
  const costs = SYNC_MODELS[model];
  return DATAPLANES.flatMap((mode) =>
    [true, false].map((full): SyncRow => {
      const { lines, calls } = writtenOver(config, mode, full, services);
      const runs = mode !== 'ebpf' && MODE_TRAITS[mode].relays ? calls : 1;
      const { basis } = costs[mode][full ? 'full' : 'partial'];
      const ms = syncMs(costs, mode, services, { full, runs });
      return { mode, full, lines, calls, ms, basis };
    }),
  );
}
