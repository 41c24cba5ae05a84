// Clusters that are restored from one boot for each configuration. They have the state of a booted
// cluster, but not the boot's trace. A test about the boot, or about a replay from it, boots its own.
import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import type { ClusterSize } from '../../engine/Cluster.ts';
import { Cluster } from '../../engine/Cluster.ts';
import { earlierBoot, keepBoot } from '../../clients/library/earlierBoots.ts';
import type { Origin } from '../../worker/run/Run.ts';
import { Run } from '../../worker/run/Run.ts';

/**
 * Returns the state after the boot, or nothing for a preset, which is too large to keep. The first
 * caller gets it too, so that no test depends on those before it.
 */
export function bootedOrigin(config: ClusterConfig): Origin | undefined {
  if (config.preset) return undefined;
  return earlierBoot(config) ?? keepBoot(new Run(config).cluster);
}

export function bootedRun(config: ClusterConfig): Run {
  return new Run(config, bootedOrigin(config));
}

export function bootedCluster(size: Omit<ClusterSize, 'preset'>): Cluster {
  const cluster = new Cluster(size);
  cluster.load(bootedOrigin(cluster.config)!.cluster);
  return cluster;
}
