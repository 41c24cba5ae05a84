import { newestOfMixed } from '../../base/graph/joining.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';

/** Renders a version while the cluster has several. The newest one is filled. */
export function Version({ of }: { of: string | undefined }) {
  const newest = useCluster(newestOfMixed);
  if (!of || newest === '') return null;
  return <span className={of === newest ? 'release newest' : 'release'}>{of}</span>;
}
