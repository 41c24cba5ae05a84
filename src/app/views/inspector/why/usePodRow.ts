import type { PodRow } from '../../../../protocol/rows.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useRowsOf } from '../../../base/stores/wanted.ts';

/** A Pod's row by `namespace/name`; undefined while there is none. */
export function usePodRow(name: string): PodRow | undefined {
  useRowsOf(`Pod/${name}`);
  return useCluster((s) => [...s.pods.values()].find((p) => `${p.namespace}/${p.name}` === name));
}
