import { emptyArray } from './emptyArray.ts';
import type { SimEvent } from './SimEvent.ts';

/** A binary heap of entries by (time, sequence). A typed array repeats the times, for fast reads. */
export class EventHeap {
  /** Time of the first entry; Infinity when there is none. Only the heap changes it. */
  firstAt = Infinity;
  #times = new Float64Array(16);
  #entries: SimEvent[] = emptyArray();

  /** All entries, beginning with the one that `pop` returns next. */
  get entries(): readonly SimEvent[] {
    return this.#entries;
  }

  push(e: SimEvent): void {
    const entries = this.#entries;
    if (entries.length === this.#times.length) this.#grow();
    const times = this.#times;
    const { at, seq } = e;
    let i = entries.push(e) - 1;
    while (i > 0) {
      const p = (i - 1) >> 1;
      const above = times[p]!;
      if (above < at || (above === at && entries[p]!.seq < seq)) break;
      times[i] = above;
      entries[i] = entries[p]!;
      i = p;
    }
    times[i] = at;
    entries[i] = e;
    this.firstAt = times[0]!;
  }

  pop(): SimEvent | undefined {
    const entries = this.#entries;
    const last = entries.pop();
    const n = entries.length;
    if (n === 0) {
      this.firstAt = Infinity;
      return last;
    }
    const first = entries[0];
    const times = this.#times;
    const at = times[n]!;
    let i = 0;
    for (let c = 1; c < n; c = 2 * i + 1) {
      const right = c + 1 < n ? times[c + 1]! : Infinity;
      if (right < times[c]! || (right === times[c] && entries[c + 1]!.seq < entries[c]!.seq)) c++;
      const least = times[c]!;
      if (at < least || (at === least && last!.seq < entries[c]!.seq)) break;
      times[i] = least;
      entries[i] = entries[c]!;
      i = c;
    }
    times[i] = at;
    entries[i] = last!;
    this.firstAt = times[0]!;
    return first;
  }

  clear(): void {
    this.#entries = emptyArray();
    this.firstAt = Infinity;
  }

  #grow(): void {
    const times = new Float64Array(this.#times.length * 2);
    times.set(this.#times);
    this.#times = times;
  }
}
