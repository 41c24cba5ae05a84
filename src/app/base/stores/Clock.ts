/** Timers, which tests replace. */
export interface Clock {
  set(f: () => void, ms: number): number;
  clear(timer: number): void;
}

/** One timer that can be set again or cleared. */
export class Timer {
  readonly #clock: Clock;
  #id: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get running(): boolean {
    return this.#id !== undefined;
  }

  set(f: () => void, ms: number): void {
    this.clear();
    this.#id = this.#clock.set(() => {
      this.#id = undefined;
      f();
    }, ms);
  }

  clear(): void {
    if (this.#id !== undefined) this.#clock.clear(this.#id);
    this.#id = undefined;
  }
}
