import type { ChangeCount } from './ChangeCount.ts';
import { emptyArray } from './emptyArray.ts';
import { nextEpoch } from './epoch.ts';
import type { Hash } from './hash.ts';
import { chain, hashOnce, hashValue } from './hash.ts';
import { upper } from './upper.ts';

const WIDTH = 64;
const THIN = 16;

/** A map of up to this size is also hashed after so many reads without a change. */
const HASHED_MAX = 256;
const STEADY_READS = 200;

/** A tree node; plain data. Snapshots store it with these field names, so they cannot change. */
interface TreeNode<K, V> {
  /** The epoch that owns the node and may edit it in place. */
  e: number;
  /** The keys of a leaf, or the least key of each child. */
  k: K[];
  /** The values of a leaf; null in an inner node. */
  v: V[] | null;
  /** Epoch in which a leaf's value was last copied by `edit`; null until the first `edit`. */
  ve: number[] | null;
  /** The children of an inner node; null in a leaf. */
  c: TreeNode<K, V>[] | null;
  /** The cached hash of everything below; null after a change. */
  h: Hash | null;
}

/** An immutable snapshot of a `PMap`. */
export interface PMapRoot<K, V> {
  readonly root: TreeNode<K, V>;
  readonly size: number;
}

/** The root of every empty map. It belongs to no epoch, so the first change copies it. */
const EMPTY: TreeNode<never, never> = {
  e: 0,
  k: emptyArray(),
  v: emptyArray(),
  ve: null,
  c: null,
  h: null,
};

/**
 * A persistent ordered map: a B+tree whose nodes are edited in place within an epoch and copied
 * once after a snapshot. Values are immutable, except records handed out by `edit`.
 */
export class PMap<K extends string | number, V> {
  #epoch = nextEpoch();
  #root: TreeNode<K, V> = EMPTY;
  /** The leaf and index of the last search. A write usually follows a read of the same key. */
  #leaf: TreeNode<K, V> = EMPTY;
  #at = 0;
  /** The key of the last search, if it was absent and the map has not changed since. */
  #missed: K | undefined;
  /** The reads since the last change and their results: a hash table needs no comparisons of strings. */
  #reads = 0;
  #read: Map<K, V> | undefined;
  /** Number of entries; only the map changes it. */
  size = 0;
  #version = 0;
  #counts: ChangeCount[] | undefined;
  /** The root that was given out last, if nothing has changed since. */
  #snapped: PMapRoot<K, V> | undefined;

  /** Increases with every change and `load`. Used for memoization; not part of the state. */
  get version(): number {
    return this.#version;
  }

  /** Increases `count` with the version, for as long as the map exists. */
  reportTo(count: ChangeCount): void {
    if (this.#counts) this.#counts.push(count);
    else this.#counts = [count];
  }

  get(key: K): V | undefined {
    if (this.size === 0) return undefined;
    const known = this.#read?.get(key);
    if (known !== undefined) return known;
    if (!this.#find(key)) return undefined;
    const value = this.#leaf.v![this.#at]!;
    if (++this.#reads > STEADY_READS && this.size <= HASHED_MAX)
      (this.#read ??= new Map()).set(key, value);
    return value;
  }

  has(key: K): boolean {
    return this.#find(key);
  }

  set(key: K, value: V): void {
    const found = this.#find(key);
    const n = this.#ownLeaf(key);
    if (!found) return this.#add(n, key, value);
    n.v![this.#at] = value;
    if (n.ve) n.ve[this.#at] = 0;
  }

  /** Like `set`, but needs no search for a new greatest key, or one right after the last one used. */
  setNext(key: K, value: V): void {
    const { k } = this.#leaf;
    if (this.#at + 1 < k.length && key < k[this.#at + 1]! && k[this.#at]! < key) this.#at++;
    else {
      let last = this.#root;
      while (last.c) last = last.c[last.c.length - 1]!;
      if (last.k.length === 0 || key <= last.k[last.k.length - 1]!) return this.set(key, value);
      this.#leaf = last;
      this.#at = last.k.length;
    }
    this.#add(this.#ownLeaf(key), key, value);
  }

  #add(n: TreeNode<K, V>, key: K, value: V): void {
    // Inner nodes change when the leaf splits or gets a new least key.
    if (n.k.length < WIDTH && (this.#at > 0 || n === this.#root)) {
      return this.#insert(n, this.#at, key, value);
    }
    this.#leaf = EMPTY;
    const left = this.#root;
    const right = this.#put(left, key, value);
    if (right) {
      const k = [left.k[0]!, right.k[0]!];
      this.#root = { e: this.#epoch, k, v: null, ve: null, c: [left, right], h: null };
    }
  }

  /**
   * Returns the record under a key, safe to change until the event ends: copied once per epoch, so
   * snapshots keep their own. Undefined when there is none. Nested values stay immutable, unless
   * `copy` copies them. A frequent caller passes its own: V8 clones fast where it sees few shapes.
   */
  edit(key: K, copy: (value: V) => V = shallowCopy): V | undefined {
    if (!this.#find(key)) return undefined;
    const n = this.#ownLeaf(key);
    const i = this.#at;
    n.ve ??= n.k.map(() => 0);
    if (n.ve[i] !== this.#epoch) {
      n.v![i] = copy(n.v![i]!);
      n.ve[i] = this.#epoch;
    }
    return n.v![i];
  }

  /** Replaces a key's value with the result of `f`. Returns false when the key is absent. */
  change(key: K, f: (value: V) => V): boolean {
    if (!this.#find(key)) return false;
    this.set(key, f(this.#leaf.v![this.#at]!));
    return true;
  }

  delete(key: K): boolean {
    if (!this.#find(key)) return false;
    const n = this.#ownLeaf(key);
    this.size--;
    // Inner nodes change when the leaf gets thin or loses its least key.
    if (n === this.#root || (this.#at > 0 && n.k.length > THIN)) removeEntry(n, this.#at);
    else {
      this.#leaf = EMPTY;
      this.#remove(this.#root, key);
      while (this.#root.c && this.#root.c.length < 2) this.#root = this.#root.c[0] ?? EMPTY;
    }
    return true;
  }

  clear(): void {
    this.#changed();
    this.#root = this.#leaf = EMPTY;
    this.size = 0;
  }

  /** Calls `f` for keys in [from, to) in order, until it returns false. Do not change the map. */
  range(from: K | undefined, to: K | undefined, f: (value: V, key: K) => boolean | void): void {
    walk(this.#root, from, to, f);
  }

  /** Returns the number of keys in [from, to). It visits leaves, not entries. */
  count(from: K, to: K): number {
    return countKeys(this.#root, from, to);
  }

  /** Calls `f` for all entries in key order. Do not change the map meanwhile. */
  forEach(f: (value: V, key: K) => void): void {
    walk(this.#root, undefined, undefined, f);
  }

  /** Returns all keys, in order. */
  keys(): K[] {
    if (!this.#root.c) return this.#root.k.slice();
    const out: K[] = [];
    this.forEach((_, k) => void out.push(k));
    return out;
  }

  /** Returns all values, in key order. */
  values(): V[] {
    if (this.#root.v) return this.#root.v.slice();
    const out: V[] = [];
    this.forEach((v) => void out.push(v));
    return out;
  }

  /** Returns the least key, or undefined. */
  firstKey(): K | undefined {
    let n = this.#root;
    while (n.c) n = n.c[0]!;
    return n.k.length > 0 ? n.k[0] : undefined;
  }

  /**
   * Returns an immutable snapshot; later changes copy the nodes that they touch. Returns the same
   * root while nothing has changed.
   */
  snap(): PMapRoot<K, V> {
    if (!this.#snapped) {
      this.#epoch = nextEpoch();
      this.#snapped = { root: this.#root, size: this.size };
    }
    return this.#snapped;
  }

  load(saved: PMapRoot<K, V>): void {
    this.#changed();
    this.#epoch = nextEpoch();
    this.#root = saved.root;
    this.#leaf = EMPTY;
    this.size = saved.size;
    this.#snapped = saved;
  }

  /** Returns the hash of the content; independent of the tree's shape. */
  sum(): Hash {
    return sumOf(this.#root);
  }

  /** Sets `#leaf` and `#at` to where a key is or would be inserted. Returns whether it is there. */
  #find(key: K): boolean {
    const last = this.#leaf.k;
    if (this.#at < last.length && last[this.#at] === key) return true;
    if (key === this.#missed) return false;
    for (let n = this.#root; ;) {
      const i = upper(n.k, key);
      if (n.c) n = n.c[i > 0 ? i - 1 : 0]!;
      else {
        const found = i > 0 && n.k[i - 1] === key;
        this.#leaf = n;
        this.#at = found ? i - 1 : i;
        this.#missed = found ? undefined : key;
        return found;
      }
    }
  }

  /** Returns the leaf that `#find` has just found for a key, ready to be edited. */
  #ownLeaf(key: K): TreeNode<K, V> {
    this.#changed();
    // The nodes above an owned leaf without a hash are owned and have no hash either.
    const n = this.#leaf;
    return n.e === this.#epoch && n.h === null ? n : this.#ownPath(key);
  }

  #ownPath(key: K): TreeNode<K, V> {
    let n = (this.#root = this.#own(this.#root));
    while (n.c) {
      const i = Math.max(0, upper(n.k, key) - 1);
      n = n.c[i] = this.#own(n.c[i]!);
    }
    return (this.#leaf = n);
  }

  #insert(leaf: TreeNode<K, V>, i: number, key: K, value: V): void {
    this.size++;
    // Serial numbers come and go at the end, where `splice` would allocate for nothing.
    if (i === leaf.k.length) {
      leaf.k.push(key);
      leaf.v!.push(value);
      leaf.ve?.push(0);
    } else {
      leaf.k.splice(i, 0, key);
      leaf.v!.splice(i, 0, value);
      leaf.ve?.splice(i, 0, 0);
    }
  }

  #changed(): void {
    this.#version++;
    if (this.#counts) increase(this.#counts);
    this.#snapped = undefined;
    this.#missed = undefined;
    this.#reads = 0;
    this.#read = undefined;
  }

  #own(n: TreeNode<K, V>): TreeNode<K, V> {
    if (n.e === this.#epoch) {
      n.h = null;
      return n;
    }
    return {
      e: this.#epoch,
      k: n.k.slice(),
      v: n.v && n.v.slice(),
      ve: n.ve && n.ve.slice(),
      c: n.c && n.c.slice(),
      h: null,
    };
  }

  /** Inserts a new key into an owned node; returns the new right sibling after a split. */
  #put(n: TreeNode<K, V>, key: K, value: V): TreeNode<K, V> | null {
    if (n.c) {
      const i = Math.max(0, upper(n.k, key) - 1);
      const child = (n.c[i] = this.#own(n.c[i]!));
      const right = this.#put(child, key, value);
      n.k[i] = child.k[0]!;
      if (!right) return null;
      n.k.splice(i + 1, 0, right.k[0]!);
      n.c.splice(i + 1, 0, right);
      return n.c.length > WIDTH ? this.#split(n) : null;
    }
    this.#insert(n, upper(n.k, key), key, value);
    return n.k.length > WIDTH ? this.#split(n) : null;
  }

  #split(n: TreeNode<K, V>): TreeNode<K, V> {
    const half = n.k.length >> 1;
    return {
      e: this.#epoch,
      k: n.k.splice(half),
      v: n.v && n.v.splice(half),
      ve: n.ve && n.ve.splice(half),
      c: n.c && n.c.splice(half),
      h: null,
    };
  }

  /** Removes the key that `#find` has just found. */
  #remove(n: TreeNode<K, V>, key: K): void {
    if (!n.c) return removeEntry(n, this.#at);
    const i = Math.max(0, upper(n.k, key) - 1);
    const child = (n.c[i] = this.#own(n.c[i]!));
    this.#remove(child, key);
    if (child.k.length === 0) {
      n.k.splice(i, 1);
      n.c.splice(i, 1);
      return;
    }
    n.k[i] = child.k[0]!;
    if (child.k.length < THIN && n.c.length > 1) this.#merge(n, i > 0 ? i - 1 : i);
  }

  /** Joins children i and i + 1 when both fit comfortably into one. */
  #merge(n: TreeNode<K, V>, i: number): void {
    const right = n.c![i + 1]!;
    if (n.c![i]!.k.length + right.k.length > WIDTH - THIN) return;
    const left = (n.c![i] = this.#own(n.c![i]!));
    if (left.ve || right.ve) {
      left.ve = [...(left.ve ?? left.k.map(() => 0)), ...(right.ve ?? right.k.map(() => 0))];
    }
    left.k.push(...right.k);
    if (left.v) left.v.push(...right.v!);
    if (left.c) left.c.push(...right.c!);
    n.k.splice(i + 1, 1);
    n.c!.splice(i + 1, 1);
  }
}

function increase(counts: readonly ChangeCount[]): void {
  for (const count of counts) count.value++;
}

function shallowCopy<V>(value: V): V {
  return { ...value };
}

function removeEntry<K, V>(leaf: TreeNode<K, V>, i: number): void {
  if (i === leaf.k.length - 1) {
    leaf.k.pop();
    leaf.v!.pop();
    leaf.ve?.pop();
  } else if (i === 0) {
    leaf.k.shift();
    leaf.v!.shift();
    leaf.ve?.shift();
  } else {
    leaf.k.splice(i, 1);
    leaf.v!.splice(i, 1);
    leaf.ve?.splice(i, 1);
  }
}

function walk<K extends string | number, V>(
  n: TreeNode<K, V>,
  from: K | undefined,
  to: K | undefined,
  f: (value: V, key: K) => boolean | void,
): boolean {
  const { k, c } = n;
  let i = from === undefined ? 0 : upper(k, from);
  if (i > 0 && (c || k[i - 1] === from)) i--;
  for (const first = i; i < k.length; i++) {
    if (to !== undefined && k[i]! >= to) return false;
    const more = c ? walk(c[i]!, i === first ? from : undefined, to, f) : f(n.v![i]!, k[i]!);
    if (more === false) return false;
  }
  return true;
}

function sumOf<K extends string | number, V>(n: TreeNode<K, V>): Hash {
  if (n.h) return n.h;
  let a = 0;
  let b = 0;
  for (let i = 0; i < n.k.length; i++) {
    const h = n.c ? sumOf(n.c[i]!) : chain(hashValue(n.k[i]), leafHash(n, i));
    a = (a + h.a) | 0;
    b = (b + h.b) | 0;
  }
  return (n.h = { a, b });
}

/** A value that `edit` gave out may change in place: it is hashed anew each time. */
function leafHash<K, V>(n: TreeNode<K, V>, i: number): Hash {
  return n.ve ? hashValue(n.v![i]) : hashOnce(n.v![i]);
}

function countKeys<K extends string | number, V>(n: TreeNode<K, V>, from?: K, to?: K): number {
  const { k, c } = n;
  if (!c && from === undefined && to === undefined) return k.length;
  if (!c) return k.filter((key) => key >= (from ?? key) && (to === undefined || key < to)).length;
  const first = from === undefined ? 0 : Math.max(0, upper(k, from) - 1);
  const last = to === undefined ? k.length - 1 : Math.max(0, upper(k, to) - 1);
  let count = 0;
  for (let i = first; i <= last; i++)
    count += countKeys(c[i]!, i === first ? from : undefined, i === last ? to : undefined);
  return count;
}
