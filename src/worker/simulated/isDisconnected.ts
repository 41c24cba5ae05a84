import type { Cluster } from '../../engine/Cluster.ts';

/** Returns whether the network keeps the machine with this index from all API servers. */
export function isDisconnected({ sim, kubelets, apiServers }: Cluster, machine: number): boolean {
  return apiServers.every((server) => sim.silent(kubelets[machine]!, server));
}
