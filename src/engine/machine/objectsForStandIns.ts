import { KINDS } from '../api/kinds.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { prefixEnd, prefixOf } from '../apiserver/storage.ts';
import type { Etcd } from '../etcd/Etcd.ts';
import type { EtcdActor } from '../etcd/EtcdActor.ts';
import { newestProcess } from '../etcd/members/newestProcess.ts';
import type { ObjectLookup } from '../runtime/calls/ObjectLookup.ts';
import { lookupIn } from '../runtime/calls/ObjectLookup.ts';

type Store = Etcd['state']['kvs'];

/** `etcdctl put` can store any text. */
const objectIn = (value: unknown): KubeObject | undefined =>
  typeof value === 'object' ? (value as KubeObject) : undefined;

function objectAt(kvs: Store, key: string): KubeObject | undefined {
  const at = key.indexOf('/');
  const resource = KINDS.find(({ kind }) => kind === key.slice(0, at))?.resource;
  if (!resource) return undefined;
  return objectIn(kvs.get(prefixOf(resource, '') + key.slice(at + 1))?.value);
}

function objectsBelow(kvs: Store, prefix: string): readonly KubeObject[] {
  const found: KubeObject[] = [];
  kvs.range(prefix, prefixEnd(prefix), ({ value }) => {
    const object = objectIn(value);
    if (object) found.push(object);
  });
  return found;
}

/** Remembers what has been read, because most writes to the store only renew a Lease. */
class Readings {
  readonly lookup = lookupIn({
    get: (key) => {
      if (!this.#objects.has(key)) this.#objects.set(key, objectAt(this.#kvs, key));
      return this.#objects.get(key);
    },
    list: (resource, namespace) => {
      const prefix = prefixOf(resource, namespace);
      if (!this.#lists.has(prefix)) this.#lists.set(prefix, objectsBelow(this.#kvs, prefix));
      return this.#lists.get(prefix)!;
    },
  });
  readonly #objects = new Map<string, KubeObject | undefined>();
  readonly #lists = new Map<string, readonly KubeObject[]>();
  #kvs: Store;
  #version: number;

  constructor(kvs: Store) {
    this.#kvs = kvs;
    this.#version = kvs.version;
  }

  /** Continues with a store as it is now, unless that changes anything that has been read. */
  follow(kvs: Store): boolean {
    if (kvs === this.#kvs && kvs.version === this.#version) return true;
    for (const [key, old] of this.#objects) if (objectAt(kvs, key) !== old) return false;
    for (const [prefix, old] of this.#lists) {
      const list = objectsBelow(kvs, prefix);
      if (list.length !== old.length || list.some((object, i) => object !== old[i])) return false;
    }
    this.#kvs = kvs;
    this.#version = kvs.version;
    return true;
  }
}

/**
 * Returns the cluster's objects for stand-ins, which guess from them what the user's program calls.
 * That is no request of a component, so nothing is sent. The result is the same object until something that it has returned changes.
 */
export function objectsForStandIns(etcds: readonly EtcdActor[]): () => ObjectLookup {
  let readings: Readings | undefined;
  return () => {
    const { kvs } = newestProcess(etcds).etcd.state;
    if (!readings?.follow(kvs)) readings = new Readings(kvs);
    return readings.lookup;
  };
}
