import { emptyArray } from './emptyArray.ts';
import type { SimEvent } from './SimEvent.ts';
import { NOTHING } from './SimEvent.ts';

/**
 * A heap of entries, with four children a node, by (time, sequence). An entry stays in its slot, and only numbers move:
 * each move of a reference would cost a write barrier of the garbage collector.
 */
export class EventHeap {
  /** Time of the first entry; Infinity when there is none. Only the heap changes it. */
  firstAt = Infinity;
  #size = 0;
  /** The slots from this one on are free and in their initial order. */
  #used = 0;
  #times = new Float64Array(0);
  /** The slots in heap order, followed by the free ones. */
  #order = new Int32Array(0);
  /** By slot. Equal times are frequent, and a waiting entry is rarely in the CPU's cache. */
  #seqs = new Float64Array(0);
  readonly #slots: SimEvent[] = emptyArray();

  get size(): number {
    return this.#size;
  }

  /** Sequence of the first entry; Infinity when there is none. */
  get firstSeq(): number {
    return this.#size === 0 ? Infinity : this.#seqAt(0);
  }

  /** Returns all entries and `more`, in no particular order. Copies the slots and closes the gaps. */
  entries(more: readonly SimEvent[] = []): SimEvent[] {
    if (this.#used - this.#size > this.#size / 16) this.#compact();
    const all = this.#slots.slice(0, this.#used + more.length);
    more.forEach((e, i) => (all[this.#used + i] = e));
    for (const gap of this.#order.slice(this.#size, this.#used).sort().reverse()) {
      all[gap] = all.at(-1)!;
      all.pop();
    }
    return all;
  }

  push(e: SimEvent): void {
    if (this.#size === this.#used && this.#used++ === this.#slots.length) this.#grow();
    const times = this.#times;
    const order = this.#order;
    const { at } = e;
    let i = this.#size++;
    const slot = order[i]!;
    this.#slots[slot] = e;
    this.#seqs[slot] = e.seq;
    while (i > 0) {
      const p = (i - 1) >> 2;
      const above = times[p]!;
      if (above < at || (above === at && this.#seqAt(p) < e.seq)) break;
      times[i] = above;
      order[i] = order[p]!;
      i = p;
    }
    times[i] = at;
    order[i] = slot;
    this.firstAt = times[0]!;
  }

  pop(): SimEvent | undefined {
    if (this.#size === 0) return undefined;
    const n = --this.#size;
    const times = this.#times;
    const order = this.#order;
    const slot = order[0]!;
    const at = times[n]!;
    let i = 0;
    for (let c = 1; c < n; c = 4 * i + 1) {
      let least = times[c]!;
      for (let next = c + 1, end = Math.min(c + 4, n); next < end; next++) {
        const time = times[next]!;
        if (time > least || (time === least && this.#seqAt(c) < this.#seqAt(next))) continue;
        least = time;
        c = next;
      }
      if (at < least || (at === least && this.#seqAt(n) < this.#seqAt(c))) break;
      times[i] = least;
      order[i] = order[c]!;
      i = c;
    }
    times[i] = at;
    order[i] = order[n]!;
    order[n] = slot;
    this.firstAt = n === 0 ? Infinity : times[0]!;
    const first = this.#slots[slot];
    this.#slots[slot] = NOTHING;
    return first;
  }

  clear(): void {
    this.#slots.fill(NOTHING);
    this.#size = 0;
    this.firstAt = Infinity;
  }

  #seqAt(i: number): number {
    return this.#seqs[this.#order[i]!]!;
  }

  /** Moves the entries to the first slots. */
  #compact(): void {
    const old = this.#slots.slice(0, this.#used);
    for (let i = 0; i < old.length; i++) {
      this.#slots[i] = old[this.#order[i]!]!;
      this.#seqs[i] = this.#slots[i]!.seq;
      this.#order[i] = i;
    }
    this.#used = this.#size;
  }

  #grow(): void {
    const times = new Float64Array(Math.max(16, 2 * this.#size));
    const order = new Int32Array(times.length);
    const seqs = new Float64Array(times.length);
    times.set(this.#times);
    seqs.set(this.#seqs);
    order.set(this.#order);
    for (let i = this.#size; i < order.length; i++) order[i] = this.#slots.push(NOTHING) - 1;
    this.#times = times;
    this.#order = order;
    this.#seqs = seqs;
  }
}
