import type { EtcdActor } from '../EtcdActor.ts';
import type { EtcdCluster } from './EtcdCluster.ts';

/** A process ranks by whether it has data, and then by whether it runs. */
const rank = ({ up, etcd: { state } }: EtcdActor): number => (state.applied === 0 ? 0 : up ? 2 : 1);

function isNewer(a: EtcdActor, b: EtcdActor): boolean {
  if (rank(a) !== rank(b)) return rank(a) > rank(b);
  const [x, y] = [a.etcd.state, b.etcd.state];
  if (x.cluster.id === y.cluster.id) return x.revision > y.revision;
  return x.cluster.members.length > y.cluster.members.length;
}

/** Returns the process whose store represents the cluster's. Of two etcd clusters the larger counts. */
export function newestProcess(all: readonly EtcdActor[]): EtcdActor {
  let best = all[0]!;
  for (const process of all) if (isNewer(process, best)) best = process;
  return best;
}

/** Returns the newest configuration that a member of that cluster has applied. */
export function appliedCluster(all: readonly EtcdActor[]): EtcdCluster {
  let best = newestProcess(all).etcd.state;
  for (const { etcd } of all) {
    const { cluster, applied } = etcd.state;
    if (cluster.id === best.cluster.id && applied > best.applied) best = etcd.state;
  }
  return best.cluster;
}
