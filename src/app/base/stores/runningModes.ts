import type { ClusterView } from './ClusterView.ts';

type Rows = Pick<ClusterView, 'components' | 'componentIds'>;

let known: { readonly of: Rows['components']; readonly modes: string } = { of: {}, modes: '' };

/**
 * Returns the kube-proxies' modes: one, unless nodes differ; '' while there are none. The result is
 * cached, because every frame of the map reads it.
 */
export function runningModes({ components, componentIds }: Rows): string {
  if (known.of === components) return known.modes;
  const all = componentIds.filter((id) => id.endsWith('/kube-proxy'));
  const modes = [...new Set(all.map((id) => components[id]!.detail))].sort().join(', ');
  known = { of: components, modes };
  return modes;
}
