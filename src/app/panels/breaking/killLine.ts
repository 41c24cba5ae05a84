import type { PodRow } from '../../../protocol/rows.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';

/** Returns the command of the fault that kills a Pod's containers, or one of them. */
export function killLine(
  { node, namespace, name }: Pick<PodRow, 'node' | 'namespace' | 'name'>,
  container = '',
): string {
  const namesakes = [...readCluster().pods.values()].filter((p) => p.name === name);
  const within = namesakes.length > 1 ? ` --namespace ^${namespace}$` : '';
  const named = container && ` --name ^${container}$`;
  return `ssh ${node} 'crictl stop $(crictl ps -q${named} -p $(crictl pods -q --name ^${name}$${within}))'`;
}
