import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { translate } from '../../base/kit/translate.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { nameObjects } from './nameAction.ts';
import { nameState } from './nameState.ts';
import type { Details } from './readDetails.ts';

function nameRestarts(key: string, { pods }: Details): string {
  const statuses = pods.get(key)?.status?.containerStatuses ?? [];
  const count = statuses.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  if (count === 0) return '';
  return translate('proposal:result.restarted', { objects: nameObjects([key]), count });
}

/** Names what the cluster has noticed of a fault of a machine or a container, or of its end; or returns ''. */
export function nameFault({ kind, target }: Fault, details: Details): string {
  if (kind === 'kill-container') return nameRestarts(`Pod/${target}`, details);
  const key = `Node/${target}`;
  const node = readCluster().nodes[target];
  const objects = nameObjects([key]);
  if (node?.status !== 'Ready') return nameState(key, details);
  // The control plane notices only after the node's heartbeats have stopped for a while.
  if (!node.powered) return translate('proposal:result.offButReady', { objects });
  const isEnd = kind === 'start' || kind === 'restart' || kind === 'heal';
  return isEnd ? nameState(key, details) : translate('proposal:result.stillReady', { objects });
}
