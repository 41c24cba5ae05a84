import type { Cluster } from '../../engine/Cluster.ts';
import type { Source } from '../read/Internals.ts';
import { ClusterInternals } from './ClusterInternals.ts';
import { EtcdSource } from './EtcdSource.ts';

const known = new WeakMap<Cluster, Source>();

/** Returns the one source of a simulated cluster. Readers keep their indexes by it. */
export function sourceOf(cluster: Cluster): Source {
  const source = known.get(cluster) ?? new EtcdSource(cluster, new ClusterInternals(cluster));
  known.set(cluster, source);
  return source;
}
