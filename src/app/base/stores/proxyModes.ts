import type { ClusterCommand, IpvsScheduler } from '../../../engine/api/ClusterCommand.ts';
import type { ProxyMode } from '../../../engine/api/ProxyMode.ts';
import { isKernelMode, PROXY_MODES } from '../../../engine/api/ProxyMode.ts';
import type { ClusterView } from './clusterStore.ts';
import { readCluster } from './clusterStore.ts';

/** Returns the modes to choose from. A large cluster has no userspace mode. */
export function offeredModes(): readonly ProxyMode[] {
  return PROXY_MODES.filter((mode) => isKernelMode(mode) || !readCluster().totals);
}

type Rows = Pick<ClusterView, 'components' | 'componentIds'>;

let known: { readonly of: Rows['components']; readonly modes: string } = { of: {}, modes: '' };

/**
 * Returns the kube-proxies' modes: one, unless nodes differ; '' while there are none. The result is
 * cached, because every node of the map reads it.
 */
export function proxyModes({ components, componentIds }: Rows): string {
  if (known.of === components) return known.modes;
  const all = componentIds.filter((id) => id.endsWith('/kube-proxy'));
  const modes = [...new Set(all.map((id) => components[id]!.detail))].sort().join(', ');
  known = { of: components, modes };
  return modes;
}

/** Returns the order that switches kube-proxy's mode, on one machine or on all. */
export function proxyModeOrder(
  mode: ProxyMode,
  more: { readonly machine?: string; readonly scheduler?: IpvsScheduler } = {},
): { readonly ask: 'command'; readonly command: ClusterCommand } {
  return { ask: 'command', command: { do: 'proxyMode', mode, ...more } };
}
