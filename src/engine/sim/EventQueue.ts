import type { SimEvent } from './SimEvent.ts';

/** An immutable copy of the queue. */
export interface QueueRoot {
  readonly entries: readonly SimEvent[];
}

/** Pending steps of the whole cluster: a binary heap ordered by (time, sequence). */
export class EventQueue {
  #at = new Float64Array(1024);
  #seq = new Float64Array(1024);
  #entries: SimEvent[] = [];

  get size(): number {
    return this.#entries.length;
  }

  /** Returns the time of the next entry; Infinity when there is none. */
  peekAt(): number {
    return this.#entries.length === 0 ? Infinity : this.#at[0]!;
  }

  push(e: SimEvent): void {
    const entries = this.#entries;
    if (entries.length === this.#at.length) this.#grow();
    const ats = this.#at;
    const seqs = this.#seq;
    const { at, seq } = e;
    let i = entries.length;
    entries.push(e);
    while (i > 0) {
      const p = (i - 1) >> 1;
      const above = ats[p]!;
      if (above < at || (above === at && seqs[p]! < seq)) break;
      entries[i] = entries[p]!;
      ats[i] = above;
      seqs[i] = seqs[p]!;
      i = p;
    }
    entries[i] = e;
    ats[i] = at;
    seqs[i] = seq;
  }

  /** Takes the next entry; undefined when there is none, or only later than `until`. */
  pop(until = Infinity): SimEvent | undefined {
    const top = this.#entries[0];
    if (top === undefined || this.#at[0]! > until) return undefined;
    const last = this.#entries.pop()!;
    if (this.#entries.length > 0) this.#down(last);
    return top;
  }

  save(): QueueRoot {
    return { entries: this.#entries.slice() };
  }

  load(saved: QueueRoot): void {
    this.#entries = saved.entries.slice();
    while (this.#at.length < this.#entries.length) this.#grow();
    this.#entries.forEach((e, i) => {
      this.#at[i] = e.at;
      this.#seq[i] = e.seq;
    });
  }

  /** Returns all entries in the order in which they will be taken. */
  sorted(): SimEvent[] {
    return this.#entries.slice().sort((x, y) => x.at - y.at || x.seq - y.seq);
  }

  #grow(): void {
    const at = new Float64Array(this.#at.length * 2);
    at.set(this.#at);
    this.#at = at;
    const seq = new Float64Array(at.length);
    seq.set(this.#seq);
    this.#seq = seq;
  }

  /** Sifts an entry down from the top. */
  #down(e: SimEvent): void {
    const ats = this.#at;
    const seqs = this.#seq;
    const entries = this.#entries;
    const { at, seq } = e;
    const n = entries.length;
    let i = 0;
    for (let c = 1; c < n; c = 2 * i + 1) {
      let least = ats[c]!;
      if (c + 1 < n) {
        const right = ats[c + 1]!;
        if (right < least || (right === least && seqs[c + 1]! < seqs[c]!)) {
          c++;
          least = right;
        }
      }
      if (at < least || (at === least && seq < seqs[c]!)) break;
      entries[i] = entries[c]!;
      ats[i] = least;
      seqs[i] = seqs[c]!;
      i = c;
    }
    entries[i] = e;
    ats[i] = at;
    seqs[i] = seq;
  }
}
