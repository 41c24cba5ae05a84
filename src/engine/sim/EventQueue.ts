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
  /** The sequences of cancelled entries that `#later` still holds. Its first is never among them. */
  readonly #cancelled = new Set<number>();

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
    const e = heap.pop();
    if (heap !== soon) this.#skipCancelled();
    return e;
  }

  /** Removes a pending entry and returns true, unless it is due soon after `now`. */
  cancel({ at, seq }: SimEvent, now: number): boolean {
    if (at <= now + SOON_US) return false;
    this.#cancelled.add(seq);
    if (this.#cancelled.size * 2 > this.#later.size) this.#refill(this.#laterEntries());
    else this.#skipCancelled();
    return true;
  }

  save(): QueueRoot {
    return { entries: this.#laterEntries(this.#soon.entries()) };
  }

  load(saved: QueueRoot): void {
    this.#soon.clear();
    this.#soonUntil = -Infinity;
    this.#refill(saved.entries);
  }

  /** Returns all entries in the order in which they will be taken. */
  sorted(): SimEvent[] {
    return [...this.save().entries].sort((x, y) => x.at - y.at || x.seq - y.seq);
  }

  #laterEntries(more?: readonly SimEvent[]): readonly SimEvent[] {
    const all = this.#later.entries(more);
    return this.#cancelled.size === 0 ? all : all.filter((e) => !this.#cancelled.has(e.seq));
  }

  #refill(entries: readonly SimEvent[]): void {
    this.#cancelled.clear();
    this.#later.clear();
    for (const e of entries) this.#later.push(e);
  }

  #skipCancelled(): void {
    const cancelled = this.#cancelled;
    while (cancelled.size > 0 && cancelled.delete(this.#later.firstSeq)) this.#later.pop();
  }

  #next(): EventHeap {
    const soon = this.#soon;
    const later = this.#later;
    if (soon.firstAt !== later.firstAt) return soon.firstAt < later.firstAt ? soon : later;
    return soon.firstSeq < later.firstSeq ? soon : later;
  }
}
