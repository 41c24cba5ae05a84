import { emptyArray } from './emptyArray.ts';
import type { SimEvent } from './SimEvent.ts';

const FIRST_CAPACITY = 16;

/**
 * A binary heap of entries by (time, sequence). Only numbers move when it is reordered; an entry
 * stays in its slot, which saves the garbage collector's write barriers.
 */
export class EventHeap {
  /** Time of the first entry; Infinity when there is none. Only the heap changes it. */
  firstAt = Infinity;
  #size = 0;
  #times = new Float64Array(FIRST_CAPACITY);
  /** The slot at each position. The positions from `#size` on hold the free slots. */
  #slots = new Int32Array(FIRST_CAPACITY);
  #entries: (SimEvent | undefined)[] = emptyArray();

  /** The entry that `pop` returns next. */
  get first(): SimEvent | undefined {
    return this.#entries[this.#slots[0]!];
  }

  push(e: SimEvent): void {
    if (this.#size === this.#times.length) this.#grow();
    const times = this.#times;
    const slots = this.#slots;
    const entries = this.#entries;
    const { at, seq } = e;
    let i = this.#size++;
    const slot = i < entries.length ? slots[i]! : i;
    entries[slot] = e;
    while (i > 0) {
      const p = (i - 1) >> 1;
      const above = times[p]!;
      if (above < at || (above === at && entries[slots[p]!]!.seq < seq)) break;
      times[i] = above;
      slots[i] = slots[p]!;
      i = p;
    }
    times[i] = at;
    slots[i] = slot;
    this.firstAt = times[0]!;
  }

  pop(): SimEvent | undefined {
    if (this.#size === 0) return undefined;
    const times = this.#times;
    const slots = this.#slots;
    const freed = slots[0]!;
    const last = --this.#size;
    const at = times[last]!;
    let i = 0;
    for (let c = 1; c < last; c = 2 * i + 1) {
      let least = times[c]!;
      const right = times[c + 1]!;
      if (c + 1 < last && (right < least || (right === least && this.#isOlder(c + 1, c)))) {
        least = right;
        c++;
      }
      if (at < least || (at === least && this.#isOlder(last, c))) break;
      times[i] = least;
      slots[i] = slots[c]!;
      i = c;
    }
    times[i] = at;
    slots[i] = slots[last]!;
    slots[last] = freed;
    this.firstAt = last > 0 ? times[0]! : Infinity;
    const e = this.#entries[freed];
    this.#entries[freed] = undefined;
    return e;
  }

  /** Returns all entries, in no particular order. */
  entries(): SimEvent[] {
    return this.#entries.filter((e) => e !== undefined);
  }

  clear(): void {
    this.#entries = emptyArray();
    this.#size = 0;
    this.firstAt = Infinity;
  }

  #isOlder(i: number, j: number): boolean {
    return this.#entries[this.#slots[i]!]!.seq < this.#entries[this.#slots[j]!]!.seq;
  }

  #grow(): void {
    const times = new Float64Array(this.#size * 2);
    times.set(this.#times);
    this.#times = times;
    const slots = new Int32Array(times.length);
    slots.set(this.#slots);
    this.#slots = slots;
  }
}
