import type { PMap } from '../../sim/PMap.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { Cache } from './Cache.ts';

/** A Pod's placement on a node, as plain data. */
export interface Placement {
  readonly uid: string;
  readonly node: string;
  /** Its place among the node's Pods: lower is earlier. */
  readonly slot: number;
  /** Chosen by the scheduler, not yet seen as bound. */
  readonly assumed: boolean;
}

/**
 * Which Pod counts on which node, in a form that the cache can be rebuilt from with its Pods in
 * the same order. Models: pkg/scheduler/backend/cache/cache.go podStates, assumedPods
 */
export class PodPlacements {
  readonly #store: PMap<string, Placement>;
  readonly #cache: Cache;
  readonly #nextSlot: () => number;
  readonly #infos = new Map<string, PodInfo>();

  /** `nextSlot` returns increasing numbers. */
  constructor(store: PMap<string, Placement>, cache: Cache, nextSlot: () => number) {
    this.#store = store;
    this.#cache = cache;
    this.#nextSlot = nextSlot;
  }

  get(key: string): Placement | undefined {
    return this.#store.get(key);
  }

  isAssumed(key: string): boolean {
    return this.#infos.has(key) && this.#store.get(key)?.assumed === true;
  }

  /** Adds a Pod to a node, or replaces its old version; either way it comes last. */
  put(p: PodInfo, node: string, assumed: boolean): void {
    this.#takeFromNode(p.key);
    this.#store.set(p.key, { uid: p.uid, node, slot: this.#nextSlot(), assumed });
    this.#infos.set(p.key, p);
    this.#cache.addPod(p, node);
  }

  remove(key: string): Placement | undefined {
    const at = this.#takeFromNode(key);
    if (!at) return undefined;
    this.#store.delete(key);
    this.#infos.delete(key);
    return at;
  }

  #takeFromNode(key: string): Placement | undefined {
    const p = this.#infos.get(key);
    const at = p && this.#store.get(key);
    if (!at) return undefined;
    const moved = this.#cache.removePod(p, at.node);
    if (moved) this.#store.change(moved.key, (m) => ({ ...m, slot: at.slot }));
    return at;
  }

  /** Returns the version of the Pod that is in the cache. */
  info(key: string): PodInfo | undefined {
    return this.#infos.get(key);
  }

  clear(): void {
    this.#store.clear();
    this.#infos.clear();
  }

  /** Refills the cache with Pods; the nodes must already be in it. */
  rebuild(pod: (key: string) => PodInfo | undefined): void {
    const all: { readonly p: PodInfo | undefined; readonly at: Placement }[] = [];
    // The old entries are cleared afterwards, so that `pod` can reuse them.
    this.#store.forEach((at, key) => void all.push({ p: pod(key), at }));
    this.#infos.clear();
    for (const { p, at } of all.toSorted((a, b) => a.at.slot - b.at.slot)) {
      if (!p) continue;
      this.#infos.set(p.key, p);
      this.#cache.addPod(p, at.node);
    }
  }
}
