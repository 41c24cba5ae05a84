import { servesServices } from '../../../engine/api/Dataplane.ts';
import type { ClusterView } from './ClusterView.ts';

type Rows = Pick<ClusterView, 'components' | 'componentIds'>;

let known: { readonly of: Rows['components']; readonly modes: string } = { of: {}, modes: '' };

/**
 * Returns the modes of kube-proxies and eBPF agents: one, unless nodes differ; '' while there are none. The result is
 * cached, because every frame of the map reads it.
 */
export function runningModes({ components, componentIds }: Rows): string {
  if (known.of === components) return known.modes;
  const all = componentIds.filter((id) => servesServices(components[id]!.binary));
  const modes = [...new Set(all.map((id) => components[id]!.detail))].sort().join(', ');
  known = { of: components, modes };
  return modes;
}

/** Returns the program that serves a node's Services. The agent's programs act before kube-proxy's rules. */
export function proxyOn({ components }: Pick<Rows, 'components'>, node: string) {
  return components[`${node}/ebpf-agent`] ?? components[`${node}/kube-proxy`];
}
