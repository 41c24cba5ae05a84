import type { Cluster } from '../../engine/Cluster.ts';

const MACHINES_MAX = 300;

/** Returns whether a cluster has too many objects for the page to keep a row of each. */
export function isLarge(cluster: Cluster): boolean {
  return cluster.machines.length > MACHINES_MAX;
}
