import type { Cluster } from '../../engine/Cluster.ts';
import type { Etcd } from '../../engine/etcd/Etcd.ts';
import { newestProcess } from '../../engine/etcd/members/newestProcess.ts';

/** Returns the etcd member with the highest applied revision. */
export function newestMember(cluster: Cluster): Etcd {
  return newestProcess(cluster.etcds).etcd;
}
