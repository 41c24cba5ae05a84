import type { ClusterCommand, IpvsScheduler } from '../../../engine/api/ClusterCommand.ts';
import type { ProxyMode } from '../../../engine/api/ProxyMode.ts';
import { isKernelMode, PROXY_MODES } from '../../../engine/api/ProxyMode.ts';
import { readCluster } from './clusterStore.ts';

/** Returns the modes to choose from. A large cluster has no userspace mode. */
export function offeredModes(): readonly ProxyMode[] {
  return PROXY_MODES.filter((mode) => isKernelMode(mode) || !readCluster().totals);
}

/** Returns the order that switches kube-proxy's mode, on one machine or on all. */
export function proxyModeOrder(
  mode: ProxyMode,
  more: { readonly machine?: string; readonly scheduler?: IpvsScheduler } = {},
): { readonly ask: 'command'; readonly command: ClusterCommand } {
  return { ask: 'command', command: { do: 'proxyMode', mode, ...more } };
}
