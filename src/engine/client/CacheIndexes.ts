import type { PMap } from '../sim/PMap.ts';

/** An object in an informer's cache, with the entry and root that wrote it. */
export interface Cached<T> {
  readonly object: T;
  readonly cause: number;
  readonly root: number;
}

/** Functions that return an object's values in each index. */
export type Indexers<T> = Readonly<Record<string, (o: T) => readonly string[]>>;

type Index = Map<string, Set<string>>;

const NONE: readonly string[] = [];

/** The indexes of a cache. Each is built at its first use and updated from then on. */
export class CacheIndexes<T> {
  readonly #indexers: Indexers<T>;
  readonly #built = new Map<string, Index>();

  constructor(indexers: Indexers<T>) {
    this.#indexers = indexers;
  }

  /** Returns the objects with this value in an index, in key order. */
  find(store: PMap<string, Cached<T>>, name: string, value: string): T[] {
    const keys = (this.#built.get(name) ?? this.#build(store, name)).get(value);
    return keys ? [...keys].sort().map((k) => store.get(k)!.object) : [];
  }

  /** Applies a change of the cache. */
  update(key: string, old: T | undefined, now: T | undefined): void {
    this.#built.forEach((index, name) => {
      const before = old ? this.#indexers[name]!(old) : NONE;
      const after = now ? this.#indexers[name]!(now) : NONE;
      if (before.length === after.length && before.every((v, i) => v === after[i])) return;
      for (const value of before) removeKey(index, value, key);
      for (const value of after) addKey(index, value, key);
    });
  }

  #build(store: PMap<string, Cached<T>>, name: string): Index {
    const index: Index = new Map();
    const valuesOf = this.#indexers[name]!;
    store.forEach(({ object }, key) => {
      for (const value of valuesOf(object)) addKey(index, value, key);
    });
    this.#built.set(name, index);
    return index;
  }
}

function addKey(index: Index, value: string, key: string): void {
  const keys = index.get(value);
  if (keys) keys.add(key);
  else index.set(value, new Set([key]));
}

function removeKey(index: Index, value: string, key: string): void {
  const keys = index.get(value);
  keys?.delete(key);
  if (keys?.size === 0) index.delete(value);
}
