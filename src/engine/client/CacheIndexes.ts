import type { PMap } from '../sim/PMap.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';

/** An object in an informer's cache, with the entry and root that wrote it. */
export interface Cached<T> {
  readonly object: T;
  readonly cause: number;
  readonly root: number;
}

/** Functions that return an object's values in each index. */
export type Indexers<T> = Readonly<Record<string, (o: T) => readonly string[]>>;

/** The objects with one value of an index, in key order. */
interface Bucket<T> {
  readonly keys: string[];
  readonly objects: T[];
}

interface Index<T> {
  readonly name: string;
  readonly valuesOf: (o: T) => readonly string[];
  readonly buckets: Map<string, Bucket<T>>;
}

const NONE: readonly string[] = [];

/** The indexes of a cache. Each is built at its first use and updated from then on. */
export class CacheIndexes<T extends KubeObject> {
  readonly #indexers: Indexers<T>;
  readonly #built: Index<T>[] = [];

  constructor(indexers: Indexers<T>) {
    this.#indexers = indexers;
  }

  /** Returns the objects with this value in an index, in key order. */
  find(store: PMap<string, Cached<T>>, name: string, value: string): T[] {
    return this.#index(store, name, this.#indexers[name]!).get(value)?.objects.slice() ?? [];
  }

  /** Returns the objects of a namespace that have a label, in key order. */
  labelled(store: PMap<string, Cached<T>>, namespace: string, label: string, value: string): T[] {
    const bucket = this.#index(store, `label ${label}`, ({ metadata }) => {
      const own = metadata?.labels?.[label];
      return own === undefined ? NONE : [own];
    }).get(value);
    // '0' follows '/'.
    return (
      bucket?.objects.slice(position(bucket, `${namespace}/`), position(bucket, `${namespace}0`)) ??
      []
    );
  }

  /** Applies a change of the cache. */
  update(key: string, old: T | undefined, now: T | undefined): void {
    for (const { valuesOf, buckets } of this.#built) {
      const after = now ? valuesOf(now) : NONE;
      for (const value of old ? valuesOf(old) : NONE)
        if (!after.includes(value)) remove(buckets, value, key);
      for (const value of after) put(buckets, value, key, now!);
    }
  }

  #index(store: PMap<string, Cached<T>>, name: string, valuesOf: Index<T>['valuesOf']) {
    for (const index of this.#built) if (index.name === name) return index.buckets;
    const buckets = new Map<string, Bucket<T>>();
    store.forEach(({ object }, key) => {
      for (const value of valuesOf(object)) {
        const bucket = buckets.get(value);
        if (!bucket) buckets.set(value, { keys: [key], objects: [object] });
        else if (bucket.objects.at(-1) !== object) {
          bucket.keys.push(key);
          bucket.objects.push(object);
        }
      }
    });
    this.#built.push({ name, valuesOf, buckets });
    return buckets;
  }
}

/** Returns the number of a bucket's keys that are less than a key. */
function position({ keys }: Bucket<unknown>, key: string): number {
  let lo = 0;
  for (let hi = keys.length; lo < hi;) {
    const mid = (lo + hi) >> 1;
    if (keys[mid]! < key) lo = mid + 1;
    else hi = mid;
  }
  return lo;
}

function put<T>(buckets: Index<T>['buckets'], value: string, key: string, object: T): void {
  let bucket = buckets.get(value);
  if (!bucket) buckets.set(value, (bucket = { keys: [], objects: [] }));
  const i = position(bucket, key);
  if (bucket.keys[i] === key) bucket.objects[i] = object;
  else {
    bucket.keys.splice(i, 0, key);
    bucket.objects.splice(i, 0, object);
  }
}

function remove<T>(buckets: Index<T>['buckets'], value: string, key: string): void {
  const bucket = buckets.get(value);
  const i = bucket ? position(bucket, key) : 0;
  if (bucket?.keys[i] !== key) return;
  bucket.keys.splice(i, 1);
  bucket.objects.splice(i, 1);
  if (bucket.keys.length === 0) buckets.delete(value);
}
