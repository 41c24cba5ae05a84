import { MIXED } from '../../../course/scenarios/scenarios.ts';
import { useCluster } from './clusterStore.ts';

/** Returns whether the open cluster has the workers of `mixed`, which a first visit's URL does not name. */
export function hasMixedWorkers(): boolean {
  const { nodes } = useCluster.getState();
  return MIXED.workers.every(
    ({ name, cpu }) => Math.ceil((nodes[name]?.milliCPU ?? 0) / 1000) === Number(cpu),
  );
}
