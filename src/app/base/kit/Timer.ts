/** The viewer's time and its timers, in ms. Tests use `tooling/testing/HandClock.ts`. */
export interface Clock {
  now(): number;
  /** Calls `f` after `ms`. Returns a function that cancels the call. */
  after(ms: number, f: () => void): () => void;
}

/** One timer that can be set again or cleared. */
export class Timer {
  readonly #clock: Clock;
  #cancel: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get running(): boolean {
    return this.#cancel !== undefined;
  }

  set(f: () => void, ms: number): void {
    this.clear();
    this.#cancel = this.#clock.after(ms, () => {
      this.#cancel = undefined;
      f();
    });
  }

  clear(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }
}
