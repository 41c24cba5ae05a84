import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { Difference } from '../sim/mapRoots.ts';
import { differences } from '../sim/mapRoots.ts';
import type { PMapRoot } from '../sim/PMap.ts';
import { PMap } from '../sim/PMap.ts';
import { sharing } from '../sim/sharing.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { Cached, Indexers } from './CacheIndexes.ts';
import { CacheIndexes } from './CacheIndexes.ts';

/** The content of a cache at one moment. */
export type CacheRoot<T> = PMapRoot<string, Cached<T>>;

/** The effect of one watch event on a cache. */
export interface Transition<T> {
  readonly key: string;
  readonly old: T | undefined;
  readonly now: T | undefined;
  readonly after: CacheRoot<T>;
}

/** Least number of transitions that are kept for informers that get an event later than others. */
const TRANSITIONS = 256;

/**
 * Computes cache contents once for an informer that runs on every node. Each informer still gets
 * its own events and can lag behind; those with equal content hold the same immutable tree. Nothing
 * here is state, and `InformerChecker` compares each informer with etcd's history.
 */
export class SharedCache<T extends KubeObject> {
  /** The content that was computed last. */
  readonly #latest = new PMap<string, Cached<T>>();
  #transitions = new Map<CacheRoot<T>, Transition<T>>();
  #older = new Map<CacheRoot<T>, Transition<T>>();
  #lists = new WeakMap<object, CacheRoot<T>>();
  readonly #batches = new WeakMap<
    object,
    { before: CacheRoot<T>; made: readonly Transition<T>[] }
  >();
  #compared:
    | { from: CacheRoot<T>; to: CacheRoot<T>; found: readonly Difference<Cached<T>>[] }
    | undefined;
  #indexed: { root: CacheRoot<T>; readonly indexes: CacheIndexes<T> } | undefined;

  /** Returns the transition that stores an object, or deletes it when `now` is undefined. */
  apply(before: CacheRoot<T>, key: string, now: T | undefined): Transition<T> {
    const known = this.#transitions.get(before) ?? this.#older.get(before);
    if (known?.key === key && known.now === now) return known;
    const store = this.#latest;
    store.load(before);
    const old = store.get(key)?.object;
    if (now) store.set(key, { object: now, cause: 0, root: 0 });
    else store.delete(key);
    if (this.#transitions.size >= TRANSITIONS) {
      this.#older = this.#transitions;
      this.#transitions = new Map();
    }
    const made = { key, old, now, after: store.snap() };
    this.#transitions.set(before, made);
    return made;
  }

  /** Returns the transitions of a list of events. `read` returns the arguments of `apply` for one. */
  applyAll<E>(
    before: CacheRoot<T>,
    events: readonly E[],
    read: (event: E) => readonly [string, T | undefined],
  ): readonly Transition<T>[] {
    const known = this.#batches.get(events);
    if (known?.before === before) return known.made;
    const made: Transition<T>[] = [];
    for (const event of events) made.push(this.apply(made.at(-1)?.after ?? before, ...read(event)));
    this.#batches.set(events, { before, made });
    return made;
  }

  /** Returns the content after a list. `read` returns its items by key. */
  listed(items: object, read: () => ReadonlyMap<string, T>): CacheRoot<T> {
    const known = this.#lists.get(items);
    if (known) return known;
    const store = this.#latest;
    const objects = read();
    for (const key of store.keys()) if (!objects.has(key)) store.delete(key);
    objects.forEach((object, key) => {
      if (!sameVersion(store.get(key)?.object, object))
        store.set(key, { object, cause: 0, root: 0 });
    });
    this.#lists.set(items, store.snap());
    return store.snap();
  }

  /** Returns the objects whose versions differ between two contents. */
  changes(from: CacheRoot<T>, to: CacheRoot<T>): readonly Difference<Cached<T>>[] {
    if (this.#compared?.from !== from || this.#compared.to !== to) {
      const found = differences(from, to).filter((d) => !sameVersion(d.old?.object, d.now?.object));
      this.#compared = { from, to, found };
    }
    return this.#compared.found;
  }

  /** Returns indexes that are valid for a content until the next call. */
  indexesAt(root: CacheRoot<T>, indexers: Indexers<T>): CacheIndexes<T> {
    const at = (this.#indexed ??= { root, indexes: new CacheIndexes(indexers) });
    if (at.root === root) return at.indexes;
    for (const d of differences(at.root, root))
      at.indexes.update(d.key, d.old?.object, d.now?.object);
    at.root = root;
    return at.indexes;
  }

  /** Continues from a loaded content. In another branch a resourceVersion names another object. */
  rebase(root: CacheRoot<T>): void {
    if (this.#latest.snap() === root) return;
    this.#latest.load(root);
    this.#lists = new WeakMap();
  }
}

function sameVersion(x: KubeObject | undefined, y: KubeObject | undefined): boolean {
  return x?.metadata?.resourceVersion === y?.metadata?.resourceVersion;
}

const caches = new WeakMap<Simulation, Map<string, SharedCache<KubeObject>>>();

/** Returns a simulation's cache of this name. */
export function sharedCache<T extends KubeObject>(sim: Simulation, name: string): SharedCache<T> {
  if (!sharing.on) return new SharedCache();
  let all = caches.get(sim);
  if (!all) caches.set(sim, (all = new Map()));
  if (!all.has(name)) all.set(name, new SharedCache());
  return all.get(name) as unknown as SharedCache<T>;
}
