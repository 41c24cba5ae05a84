interface Entry<T> {
  item: T;
  /** Position in the heap. */
  at: number;
}

/**
 * A binary heap with removal by key. Derived data: its shape is no state.
 * Models: pkg/scheduler/backend/heap
 */
export class Heap<T extends { readonly key: string }> {
  readonly #entries: Entry<T>[] = [];
  readonly #byKey = new Map<string, Entry<T>>();
  readonly #less: (a: T, b: T) => boolean;

  constructor(less: (a: T, b: T) => boolean) {
    this.#less = less;
  }

  get size(): number {
    return this.#entries.length;
  }

  peek(): T | undefined {
    return this.#entries[0]?.item;
  }

  /** Adds an item, or replaces the one of its key. */
  set(item: T): void {
    let entry = this.#byKey.get(item.key);
    if (entry) entry.item = item;
    else {
      entry = { item, at: this.#entries.length };
      this.#entries.push(entry);
      this.#byKey.set(item.key, entry);
    }
    this.#sift(entry);
  }

  delete(key: string): void {
    const entry = this.#byKey.get(key);
    if (!entry) return;
    const last = this.#entries.at(-1)!;
    this.#swap(entry, last);
    this.#entries.pop();
    this.#byKey.delete(key);
    if (last !== entry) this.#sift(last);
  }

  clear(): void {
    this.#entries.length = 0;
    this.#byKey.clear();
  }

  /** Moves an entry up or down to its place. */
  #sift(entry: Entry<T>): void {
    const entries = this.#entries;
    while (entry.at > 0) {
      const parent = entries[(entry.at - 1) >> 1]!;
      if (!this.#less(entry.item, parent.item)) break;
      this.#swap(entry, parent);
    }
    while (2 * entry.at + 1 < entries.length) {
      const left = entries[2 * entry.at + 1]!;
      const right = entries[2 * entry.at + 2];
      const child = right && this.#less(right.item, left.item) ? right : left;
      if (!this.#less(child.item, entry.item)) break;
      this.#swap(entry, child);
    }
  }

  #swap(a: Entry<T>, b: Entry<T>): void {
    const { at } = a;
    a.at = b.at;
    b.at = at;
    this.#entries[a.at] = a;
    this.#entries[b.at] = b;
  }
}
