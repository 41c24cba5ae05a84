import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { inView } from '../apiserver/Reader.ts';
import { requestInfo } from '../apiserver/requestInfo.ts';
import { parseFieldSelector } from '../apiserver/selectors/fieldSelector.ts';
import { parseLabelSelector } from '../api/helpers/parseLabelSelector.ts';
import type { WatchCache } from '../apiserver/WatchCache.ts';
import type { InformerOptions } from '../client/Informer.ts';
import { Informer, keyOfObject } from '../client/Informer.ts';
import type { CacheRoot } from '../client/SharedCache.ts';
import type { Cluster } from '../Cluster.ts';
import { sortedRoot } from '../sim/mapRoots.ts';
import { PMap } from '../sim/PMap.ts';
import type { Cached } from '../client/CacheIndexes.ts';

/** The resources of which a preset has objects. */
const WRITTEN = /\/(nodes|leases|pods|deployments|replicasets|services|endpoints|endpointslices)$/;

/** Selectors of informers whose content was copied with their node. */
const OF_NODE = /^(spec\.nodeName|metadata\.name)=/;

/** Computes the content of informers. Those of one resource share their tree. */
class Contents {
  readonly #cache: WatchCache;
  readonly #known = new Map<string, CacheRoot<KubeObject>>();

  constructor(cache: WatchCache) {
    this.#cache = cache;
  }

  of({ path, query }: InformerOptions<KubeObject>): CacheRoot<KubeObject> {
    const { labelSelector = '', fieldSelector = '' } = query ?? {};
    const key = `${path} ${labelSelector} ${fieldSelector}`;
    if (!this.#known.has(key)) {
      this.#known.set(
        key,
        query ? this.#selected(path, labelSelector, fieldSelector) : this.#all(path),
      );
    }
    return this.#known.get(key)!;
  }

  #all(path: string): CacheRoot<KubeObject> {
    const { kind, namespace } = requestInfo(path);
    const objects = this.#cache.list(kind!.resource, namespace);
    return sortedRoot(
      objects.map(keyOfObject),
      objects.map((object) => ({ object, cause: 0, root: 0 })),
    );
  }

  #selected(path: string, labels: string, fields: string): CacheRoot<KubeObject> {
    const { kind } = requestInfo(path);
    const view = { labels: parseLabelSelector(labels), fields: parseFieldSelector(fields) };
    const store = new PMap<string, Cached<KubeObject>>();
    store.load(this.of({ path }));
    const others = store.values().filter((c) => !inView(view, kind!, c.object));
    for (const { object } of others) store.delete(keyOfObject(object));
    return store.snap();
  }
}

/** Sets every running informer to the store's present content, without calling its handlers. */
export function fillInformers({ sim, apiServers }: Cluster): void {
  const { cache } = apiServers[0]!.apiServer;
  const contents = new Contents(cache);
  const resourceVersion = String(cache.revision);
  for (const actor of sim.actors) {
    for (const part of actor.parts.values()) {
      if (!(part instanceof Informer) || !part.synced) continue;
      const { state, options } = part as Informer<KubeObject>;
      state.resourceVersion = resourceVersion;
      if (!WRITTEN.test(options.path) || OF_NODE.test(options.query?.['fieldSelector'] ?? ''))
        continue;
      state.store.load(contents.of(options));
    }
  }
}
