import type { ClusterConfig } from '../../api/ClusterConfig.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import { prefixEnd, prefixOf } from '../storage.ts';

// Releases up to 1.4 called no webhook behind a Service. Their configurations stay that way.

/** No API server owns their uids, so the client outside the cluster keeps them. */
interface Keeper extends Actor {
  readonly state: { olderWebhooks: readonly string[] | undefined };
}

/** A cluster that may continue the work of such a release. */
interface Continuing {
  readonly sim: Simulation;
  readonly config: ClusterConfig;
  readonly kubectl: Keeper;
  stored(from: string, to: string): readonly unknown[];
}

/** Records the uids of all configurations, at the first command after that work. */
export function recordOlderConfigurations(cluster: Continuing): void {
  const { sim, config, kubectl } = cluster;
  if (!config.webhooksFrom || sim.now < config.webhooksFrom || kubectl.state.olderWebhooks) return;
  const stored = ['mutating', 'validating'].flatMap((phase) => {
    const prefix = prefixOf(`${phase}webhookconfigurations`, '');
    return cluster.stored(prefix, prefixEnd(prefix)) as readonly KubeObject[];
  });
  sim.changes(kubectl);
  kubectl.state.olderWebhooks = stored.map(({ metadata }) => metadata?.uid ?? '');
}

/** Returns whether such a release has created a configuration. Until the uids are recorded, it has created all. */
export function isOlderConfiguration(sim: Simulation, config: ClusterConfig, uid = ''): boolean {
  if (!config.webhooksFrom) return false;
  return (sim.find('client/kubectl') as Keeper).state.olderWebhooks?.includes(uid) ?? true;
}
