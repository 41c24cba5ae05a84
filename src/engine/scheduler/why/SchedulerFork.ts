import type { Node } from '../../api/core/node/fields.ts';
import type { Cache } from '../cache/Cache.ts';
import type { KubeSchedulerConfiguration } from '../config/KubeSchedulerConfiguration.ts';
import type { Framework } from '../framework/Framework.ts';
import type { Claim, Listers, Volume } from '../framework/Listers.ts';
import type { Nominator } from '../framework/Nominator.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import { Profiles } from '../Profiles.ts';

/** The source of a fork. */
export interface ForkSource {
  readonly cache: Cache;
  /** Returns the node that a Pod is bound to or assumed on. */
  readonly nodeOf: (key: string) => string | undefined;
  readonly listers: Listers;
  readonly nominator: Nominator;
  readonly configuration: KubeSchedulerConfiguration;
}

/** How a fork differs from the present. */
export interface ForkChanges {
  /** A Pod that is taken off its node, if it has one. */
  readonly without?: PodInfo;
  /** Nodes that are added, or replaced by name. */
  readonly nodes?: readonly Node[];
}

/**
 * A copy of the scheduler's view on which anything may be tried.
 */
export class SchedulerFork {
  readonly cache: Cache;
  readonly #profiles: Profiles;

  constructor(source: ForkSource, changes: ForkChanges = {}) {
    this.cache = source.cache.fork();
    const { without } = changes;
    const node = without && source.nodeOf(without.key);
    if (node) this.cache.removePod(without, node);
    for (const n of changes.nodes ?? []) this.cache.setNode(n);
    const volumes = new Map<string, Volume>();
    const claims = new Map<string, Claim>();
    const { listers } = source;
    const assumed = {
      volume: (name: string) => volumes.get(name) ?? listers.volume(name),
      claim: (key: string) => claims.get(key) ?? listers.claim(key),
      assumeVolume: (v: Volume) => void volumes.set(v.metadata?.name ?? '', v),
      assumeClaim: (c: Claim) => void claims.set(`${c.metadata?.namespace}/${c.metadata?.name}`, c),
      restoreVolume: (name: string) => void volumes.delete(name),
      restoreClaim: (key: string) => void claims.delete(key),
    };
    const handle = { snapshot: this.cache, listers, assumed, preempting: () => false };
    this.#profiles = new Profiles(source.configuration, handle, source.nominator);
  }

  /** Returns the framework of a Pod's profile; undefined when there is no such profile. */
  framework(pod: PodInfo): Framework | undefined {
    return this.#profiles.framework(pod.pod.spec?.schedulerName ?? 'default-scheduler');
  }
}
