import type { ClusterCommand, IpvsScheduler } from '../../../engine/api/ClusterCommand.ts';
import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import { DATAPLANES } from '../../../engine/api/Dataplane.ts';
import { readCluster } from './clusterStore.ts';

/** Returns the modes to choose from. A large cluster has neither userspace nor ebpf. */
export function offeredModes(): readonly Dataplane[] {
  return DATAPLANES.filter(
    (mode) => !readCluster().totals || (mode !== 'userspace' && mode !== 'ebpf'),
  );
}

/** Returns the order that switches the mode, on one machine or on all. */
export function proxyModeOrder(
  mode: Dataplane,
  more: { readonly machine?: string; readonly scheduler?: IpvsScheduler } = {},
): { readonly ask: 'command'; readonly command: ClusterCommand } {
  return { ask: 'command', command: { do: 'proxyMode', mode, ...more } };
}
