import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { storedObject, prefixOf } from '../apiserver/storage.ts';
import type { Cluster } from '../Cluster.ts';
import type { KeyValue } from '../etcd/EtcdApi.ts';
import { sortedRoot } from '../sim/mapRoots.ts';

/** Collects the objects of a preset and writes them into etcd and the watch caches at once. */
export class Records {
  readonly #cluster: Cluster;
  readonly #all: KeyValue[];
  #revision: number;

  constructor(cluster: Cluster) {
    const { kvs, revision } = cluster.etcds[0]!.etcd.state;
    this.#cluster = cluster;
    this.#all = kvs.values();
    this.#revision = revision;
  }

  /** Adds an object at the next revision. Returns it with its resourceVersion. */
  put<T extends KubeObject>(resource: string, value: T): T {
    const { namespace = '', name } = value.metadata!;
    const key = [prefixOf(resource, namespace), name].join('');
    const revision = ++this.#revision;
    const kv = {
      key,
      value,
      createRevision: revision,
      modRevision: revision,
      version: 1,
      lease: 0,
      cause: 0,
      root: 0,
    };
    this.#all.push(kv);
    return storedObject(kv) as T;
  }

  /** Replaces the stores. They share one tree, and their history is compacted. */
  commit(): void {
    const revision = this.#revision;
    const all = this.#all.sort((x, y) => (x.key < y.key ? -1 : 1));
    const root = sortedRoot(
      all.map((kv) => kv.key),
      all,
    );
    for (const { etcd } of this.#cluster.etcds) {
      etcd.state.kvs.load(root);
      etcd.state.revision = revision;
      etcd.store.compact(revision);
    }
    for (const { apiServer } of this.#cluster.apiServers) {
      apiServer.cache.clear();
      apiServer.state.revision = apiServer.state.oldest = revision;
      apiServer.state.cache.load(root);
    }
  }
}
