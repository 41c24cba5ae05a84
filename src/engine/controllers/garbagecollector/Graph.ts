import type { KubeObject, OwnerReference } from '../../api/meta/ObjectMeta.ts';
import type { Item } from './Item.ts';
import { itemOf, itemOfObject, keyOfItem } from './Item.ts';
import type { Monitors } from './Monitors.ts';

const NONE: readonly OwnerReference[] = [];

/** Returns the owners of an object. */
export function ownersOf(o: KubeObject): readonly OwnerReference[] {
  return o.metadata?.ownerReferences ?? NONE;
}

/** Whether two versions of an object name the same owners in the same way. */
export function sameOwners(a: KubeObject, b: KubeObject): boolean {
  const x = ownersOf(a);
  const y = ownersOf(b);
  if (x === y) return true;
  if (x.length !== y.length) return false;
  return x.every((r, i) => {
    return r.uid === y[i]!.uid && r.blockOwnerDeletion === y[i]!.blockOwnerDeletion;
  });
}

/**
 * The dependency graph: derived from the informers' caches, built at its first use.
 * Models: pkg/controller/garbagecollector/graph.go uidToNode
 */
export class Graph {
  readonly #monitors: Monitors;
  /** Uid of an owner → queue keys of its dependents. */
  #built: Map<string, Set<string>> | undefined;

  constructor(monitors: Monitors) {
    this.#monitors = monitors;
  }

  get #dependents(): Map<string, Set<string>> {
    if (!this.#built) {
      this.#built = new Map();
      this.#monitors.each((resource, o) => this.link(resource, o));
    }
    return this.#built;
  }

  clear(): void {
    this.#built = undefined;
  }

  /** Notes an object as a dependent of its owners. */
  link(resource: string, o: KubeObject): void {
    if (!this.#built) return;
    for (const r of ownersOf(o)) {
      const uid = r.uid ?? '';
      let keys = this.#dependents.get(uid);
      if (!keys) this.#dependents.set(uid, (keys = new Set()));
      keys.add(keyOfItem(itemOfObject(resource, o)));
    }
  }

  unlink(resource: string, o: KubeObject): void {
    if (!this.#built) return;
    for (const r of ownersOf(o)) {
      const uid = r.uid ?? '';
      const keys = this.#dependents.get(uid);
      keys?.delete(keyOfItem(itemOfObject(resource, o)));
      if (keys?.size === 0) this.#dependents.delete(uid);
    }
  }

  /** Returns the dependents of an owner, in the order of their keys. */
  dependents(uid: string): readonly string[] {
    return [...(this.#dependents.get(uid) ?? [])].sort();
  }

  hasDependents(uid: string): boolean {
    return this.#dependents.has(uid);
  }

  /** Returns an item's cached object; undefined when it is gone or has another uid. */
  object(i: Item): KubeObject | undefined {
    const key = i.namespace === '' ? i.name : `${i.namespace}/${i.name}`;
    const o = this.#monitors.get(i.resource, key);
    return o?.metadata?.uid === i.uid ? o : undefined;
  }

  /** Returns the dependents that block the owner's deletion. */
  blocking(uid: string): readonly string[] {
    return this.dependents(uid).filter((key) => {
      const o = this.object(itemOf(key));
      return o && ownersOf(o).some((r) => r.uid === uid && r.blockOwnerDeletion === true);
    });
  }
}
