/** A clock of the page for tests; its timers fire in `pass`. */
export class HandClock {
  readonly #timers = new Set<{ at: number; f: () => void }>();
  #now = 0;

  now(): number {
    return this.#now;
  }

  after(ms: number, f: () => void): () => void {
    const timer = { at: this.#now + ms, f };
    this.#timers.add(timer);
    return () => void this.#timers.delete(timer);
  }

  pass(ms: number): void {
    const end = this.#now + ms;
    for (;;) {
      const [next] = [...this.#timers].filter((t) => t.at <= end).sort((a, b) => a.at - b.at);
      if (!next) break;
      this.#timers.delete(next);
      this.#now = next.at;
      next.f();
    }
    this.#now = end;
  }
}
