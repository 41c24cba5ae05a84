import type { PodRow } from '../../../protocol/rows.ts';
import { director } from '../stores/Director.ts';
import { can } from '../stores/permissions.ts';
import { showView } from '../stores/viewStore.ts';
import { handedIn } from './handedIn.ts';

/**
 * Opens the scene of a Pod's last decision in the view Cluster: at its start if the Pod has a node,
 * else at its result. A block keeps its view, and the scene covers it.
 */
export function showScheduling({ namespace, name, node }: PodRow): void {
  if (!can('seeCauses')) return;
  if (can('switchViews')) showView('cluster');
  director.scenes.open(
    () => handedIn().loadScheduling({ key: `${namespace}/${name}` }),
    node === '' ? -1 : 0,
  );
}
