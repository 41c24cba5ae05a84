import { KINDS } from '../../engine/api/kinds.ts';
import { prefixEnd, prefixOf, REGISTRY, resourceOfKey } from '../../engine/apiserver/storage.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Etcd } from '../../engine/etcd/Etcd.ts';
import type { KeyValue } from '../../engine/etcd/EtcdApi.ts';
import { differences } from '../../engine/sim/mapRoots.ts';
import type { PMapRoot } from '../../engine/sim/PMap.ts';
import type { Internals, Source } from '../read/Internals.ts';
import type {
  Change,
  Entry,
  KindName,
  NameFilter,
  PastChange,
  Stored,
} from '../read/ObjectSource.ts';
import { StoredObjects } from '../read/StoredObjects.ts';
import { isLarge } from './isLarge.ts';
import { newestMember } from './newestMember.ts';

interface Definition {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly kind: string; readonly plural: string };
  };
}

function entryOf({ value, modRevision, createRevision }: KeyValue): Entry {
  return { object: value as Stored, revision: modRevision, created: createRevision };
}

/** Returns the resource of a key of etcd; '' if it holds no API object. */
export function resourceAt(key: string): string {
  const first = key.startsWith(REGISTRY) ? resourceOfKey(key) : '';
  if (first === 'masterleases') return '';
  if (!first.includes('.')) return first;
  return key.slice(REGISTRY.length, key.indexOf('/', REGISTRY.length + first.length + 1));
}

/** Returns the object that a key holds. `etcdctl put` can store any text. */
export function objectIn(kv: KeyValue | undefined): Stored | undefined {
  return typeof kv?.value === 'object' ? (kv.value as Stored) : undefined;
}

/**
 * The objects of a simulated cluster, read from etcd's newest member. Changes are found by comparing
 * snapshots of its store, so their cost is proportional to their number, also after a seek.
 */
export class EtcdSource implements Source {
  readonly internals: Internals | undefined;
  readonly #cluster: Cluster;
  #member: Etcd;

  constructor(cluster: Cluster, internals?: Internals) {
    this.internals = internals;
    this.#cluster = cluster;
    this.#member = newestMember(cluster);
  }

  get now(): number {
    return this.#cluster.sim.now;
  }

  get isLarge(): boolean {
    return isLarge(this.#cluster);
  }

  kinds(): readonly KindName[] {
    const custom = this.entries('customresourcedefinitions', '').flatMap(({ object }) => {
      // `etcdctl put` can store any text.
      const { group, names } = (object as Partial<Definition>).spec ?? {};
      return names ? { kind: names.kind, resource: `${group}/${names.plural}` } : [];
    });
    return [...KINDS, ...custom];
  }

  entry(resource: string, name: string): Entry | undefined {
    const kv = this.#store.kvs.get(prefixOf(resource, '') + name);
    return kv && entryOf(kv);
  }

  entries(resource: string, prefix: string, limit = Infinity): readonly Entry[] {
    const found: Entry[] = [];
    const from = prefixOf(resource, '') + prefix;
    this.#store.kvs.range(from, prefixEnd(from), (kv) => found.push(entryOf(kv)) < limit);
    return found;
  }

  names(resource: string, prefix: string, accepts?: NameFilter): readonly string[] {
    const found: string[] = [];
    const base = prefixOf(resource, '');
    const from = base + prefix;
    this.#store.kvs.range(from, prefixEnd(from), ({ value }, key) => {
      const name = key.slice(base.length);
      if (!accepts || accepts(name, value as Stored)) found.push(name);
    });
    return found;
  }

  count(resource: string, prefix: string): number {
    const from = prefixOf(resource, '') + prefix;
    return this.#store.kvs.count(from, prefixEnd(from));
  }

  follow(report: (change: Change) => void): () => void {
    let last: PMapRoot<string, KeyValue> | undefined;
    const compare = (key: string, was: KeyValue | undefined, is: KeyValue | undefined): void => {
      const change = { resource: resourceAt(key), old: objectIn(was), object: objectIn(is) };
      if (change.resource !== '' && change.old !== change.object) report(change);
    };
    return () => {
      const { kvs } = this.#store;
      const snapshot = kvs.snap();
      if (last) for (const d of differences(last, snapshot)) compare(d.key, d.old, d.now);
      else kvs.forEach((kv, key) => compare(key, undefined, kv));
      last = snapshot;
    };
  }

  history(visit: (change: PastChange) => boolean): void {
    const { history } = this.#store;
    for (let i = history.end - 1; i >= history.first; i--) {
      const { kv, prev, revision } = history.at(i)!;
      const resource = resourceAt(kv.key);
      const old = objectIn(prev);
      const object = objectIn(kv);
      if (resource === '' || !(old ?? object)) continue;
      const { cause, root } = kv;
      const oldRevision = prev?.modRevision ?? 0;
      if (!visit({ resource, old, object, revision, oldRevision, cause, root })) return;
    }
  }

  get #store(): Etcd['state'] {
    const newest = newestMember(this.#cluster);
    // Snapshots of one member share more than those of two.
    if (newest.state.revision !== this.#member.state.revision) this.#member = newest;
    return this.#member.state;
  }
}

/** Returns a reader of a cluster's objects by key. */
export function storedObjects(cluster: Cluster): StoredObjects {
  return new StoredObjects(new EtcdSource(cluster));
}
