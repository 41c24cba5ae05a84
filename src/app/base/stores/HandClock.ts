/** A clock for tests; its timers fire in `pass`. */
export class HandClock {
  readonly #timers = new Map<number, { at: number; f: () => void }>();
  #now = 0;
  #id = 0;

  set(f: () => void, ms: number): number {
    this.#timers.set(++this.#id, { at: this.#now + ms, f });
    return this.#id;
  }

  clear(timer: number): void {
    this.#timers.delete(timer);
  }

  pass(ms: number): void {
    const end = this.#now + ms;
    for (;;) {
      const due = [...this.#timers].filter(([, t]) => t.at <= end);
      const [next] = due.sort(([, a], [, b]) => a.at - b.at);
      if (!next) break;
      this.#timers.delete(next[0]);
      this.#now = next[1].at;
      next[1].f();
    }
    this.#now = end;
  }
}
