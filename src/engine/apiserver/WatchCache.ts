import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { KeyValue } from '../etcd/EtcdApi.ts';
import type { PLog } from '../sim/PLog.ts';
import type { PMap } from '../sim/PMap.ts';
import type { Change, ParsedChange } from './ParsedChange.ts';
import { storedObject, prefixEnd, prefixOf, REGISTRY, resourceOfKey } from './storage.ts';
import { ListIndex } from './ListIndex.ts';

/** The cache's part of the server's state. */
export interface WatchCacheState {
  /** Revision up to which the cache is complete. */
  revision: number;
  /** Changes after this revision are in the history. */
  oldest: number;
  readonly cache: PMap<string, KeyValue>;
  readonly history: PLog<Change>;
  /** The same for Leases, whose renewals are nearly all writes of an idle cluster. */
  leasesOldest: number;
  readonly leaseHistory: PLog<Change>;
}

/** Number of changes kept for watches that start at a past revision. */
const HISTORY_MAX = 20_000;
const HISTORY_MIN = 100;

/** The least number kept for Leases; a large cluster keeps as many as it has objects. */
const LEASE_HISTORY_MIN = 100;

const NONE: readonly KubeObject[] = [];

function isLease(resource: string): boolean {
  return resource === 'leases' || resource === 'masterleases';
}

/** Appends a change and drops the oldest ones. Returns the newest dropped revision, if any. */
function append(history: PLog<Change>, change: Change, max: number): number | undefined {
  history.push(change);
  const excess = history.end - max;
  if (excess <= history.first) return undefined;
  const dropped = history.at(excess - 1)!.kv.modRevision;
  history.dropBefore(excess);
  return dropped;
}

/** Returns the index of the first change after a revision. */
function firstAfter(history: PLog<Change>, revision: number): number {
  let lo = history.first;
  let hi = history.end;
  while (lo < hi) {
    const mid = (lo + hi) >> 1;
    if (history.at(mid)!.kv.modRevision <= revision) lo = mid + 1;
    else hi = mid;
  }
  return lo;
}

/**
 * All objects as received from etcd's watch, and the latest changes in order.
 * Models: apiserver pkg/storage/cacher watch_cache.go (one for all resources)
 */
export class WatchCache {
  readonly index: ListIndex;
  readonly #state: WatchCacheState;
  /** Derived: resources without objects at a version of the map. Admission lists them at each write. */
  readonly #unused = new Set<string>();
  #unusedAt = -1;

  constructor(state: WatchCacheState) {
    this.#state = state;
    this.index = new ListIndex(state.cache);
  }

  get revision(): number {
    return this.#state.revision;
  }

  clear(): void {
    const s = this.#state;
    s.revision = 0;
    s.oldest = 0;
    s.cache.clear();
    s.history.reset(0);
    s.leaseHistory.reset(0);
  }

  /** Fills the cache from a list of all keys. */
  fill(kvs: readonly KeyValue[], revision: number): void {
    for (const kv of kvs) this.#state.cache.set(kv.key, kv);
    this.#state.revision = revision;
    this.#state.oldest = revision;
  }

  apply(parsed: ParsedChange): void {
    const { change, resource } = parsed;
    const s = this.#state;
    const { version } = s.cache;
    if (change.type === 'PUT') s.cache.set(change.kv.key, change.kv);
    else s.cache.delete(change.kv.key);
    if (!change.prev) this.#unused.delete(resource);
    this.index.apply(parsed, version);
    if (this.#unusedAt === version) this.#unusedAt = s.cache.version;
    if (isLease(resource)) {
      const oldest = this.#leasesOldest;
      const max = Math.min(HISTORY_MAX, Math.max(LEASE_HISTORY_MIN, s.cache.size));
      s.leasesOldest = append(s.leaseHistory, change, max) ?? oldest;
    } else s.oldest = append(s.history, change, HISTORY_MAX) ?? s.oldest;
    s.revision = change.kv.modRevision;
  }

  /** Forgets all but the newest changes. Returns the revision after which they are kept. */
  shorten(): number {
    const s = this.#state;
    const first = s.history.end - HISTORY_MIN;
    if (first <= s.history.first) return s.oldest;
    s.oldest = s.history.at(first - 1)!.kv.modRevision;
    s.history.dropBefore(first);
    return s.oldest;
  }

  /** Forgets the changes up to a revision. */
  dropUntil(revision: number): void {
    const s = this.#state;
    s.oldest = Math.max(s.oldest, revision);
    s.leasesOldest = Math.max(s.leasesOldest, revision);
    for (const history of [s.history, s.leaseHistory])
      history.dropBefore(firstAfter(history, revision));
  }

  /** Records that all changes up to this revision have been received. */
  advance(revision: number): void {
    if (revision > this.#state.revision) this.#state.revision = revision;
  }

  record(key: string): KeyValue | undefined {
    return this.#state.cache.get(key);
  }

  get(resource: string, namespace: string, name: string): KubeObject | undefined {
    const kv = this.#state.cache.get(prefixOf(resource, namespace) + name);
    return kv && storedObject(kv);
  }

  /** Returns the number of records below a prefix that follow a key. */
  countAfter(prefix: string, key: string): number {
    return this.#state.cache.count(`${key}\0`, prefixEnd(prefix));
  }

  /** Calls `f` for the records of a resource in key order, until it returns false. */
  each(prefix: string, f: (kv: KeyValue) => boolean | void): void {
    this.#state.cache.range(prefix, prefixEnd(prefix), f);
  }

  list(resource: string, namespace: string): readonly KubeObject[] {
    if (this.#isUnused(resource)) return NONE;
    const out: KubeObject[] = [];
    this.each(prefixOf(resource, namespace), (kv) => void out.push(storedObject(kv)));
    return out;
  }

  /**
   * Calls `f` for the changes below a prefix after a revision, in order; returns false when they
   * are no longer in the history.
   */
  since(prefix: string, revision: number, f: (c: Change) => void): boolean {
    if (revision < this.oldest(prefix)) return false;
    const history = isLease(resourceOfKey(prefix)) ? this.#state.leaseHistory : this.#state.history;
    history.range(firstAfter(history, revision), history.end, (c) => {
      if (c.kv.key.startsWith(prefix)) f(c);
    });
    return true;
  }

  /** Returns the revision after which all changes below a prefix are still in the history. */
  oldest(prefix: string): number {
    return isLease(resourceOfKey(prefix)) ? this.#leasesOldest : this.#state.oldest;
  }

  #isUnused(resource: string): boolean {
    const { version } = this.#state.cache;
    if (this.#unusedAt !== version) this.#unused.clear();
    this.#unusedAt = version;
    if (this.#unused.has(resource)) return true;
    let unused = true;
    this.each(prefixOf(resource, ''), () => (unused = false));
    // The place of a custom resource has two segments.
    if (unused && !resource.includes('/')) this.#unused.add(resource);
    return unused;
  }

  get #leasesOldest(): number {
    const s = this.#state;
    return s.leaseHistory.end === 0 ? s.revision : s.leasesOldest;
  }
}

/** The key range that is cached. */
export const EVERYTHING = { key: REGISTRY, end: prefixEnd(REGISTRY) } as const;
