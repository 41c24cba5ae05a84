import { EventHeap } from './EventHeap.ts';
import type { SimEvent } from './SimEvent.ts';
import { MS } from './time.ts';

/** An immutable copy of the queue; the entries are in no particular order. */
export interface QueueRoot {
  readonly entries: readonly SimEvent[];
}

/** Covers messages, writes to disk and Raft's tick. */
const SOON_US = 100 * MS;

/**
 * Pending steps of the whole cluster, ordered by (time, sequence). Most steps are due at once, but
 * most pending entries are timers of seconds, so the former have a small heap of their own.
 */
export class EventQueue {
  readonly #soon = new EventHeap();
  readonly #later = new EventHeap();
  #soonUntil = -Infinity;

  /** Returns the time of the next entry; Infinity when there is none. */
  peekAt(): number {
    return Math.min(this.#soon.firstAt, this.#later.firstAt);
  }

  push(e: SimEvent): void {
    (e.at <= this.#soonUntil ? this.#soon : this.#later).push(e);
  }

  /** Takes the next entry; undefined when there is none, or only later than `until`. */
  pop(until = Infinity): SimEvent | undefined {
    const soon = this.#soon;
    const heap = soon.firstAt < this.#later.firstAt ? soon : this.#next();
    if (heap.firstAt > until) return undefined;
    this.#soonUntil = heap.firstAt + SOON_US;
    return heap.pop();
  }

  save(): QueueRoot {
    return { entries: this.#later.entries(this.#soon.entries()) };
  }

  load(saved: QueueRoot): void {
    this.#soon.clear();
    this.#later.clear();
    for (const e of saved.entries) this.#later.push(e);
  }

  /** Returns all entries in the order in which they will be taken. */
  sorted(): SimEvent[] {
    return [...this.save().entries].sort((x, y) => x.at - y.at || x.seq - y.seq);
  }

  #next(): EventHeap {
    const soon = this.#soon;
    const later = this.#later;
    if (soon.firstAt !== later.firstAt) return soon.firstAt < later.firstAt ? soon : later;
    return soon.firstSeq < later.firstSeq ? soon : later;
  }
}
