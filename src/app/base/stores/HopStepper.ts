/** Maximum steps to reach the next hop, since most rows of a chain are not hops. */
const TRIES_MAX = 400;

/** Steps the worker until a hop is found. One step runs at a time, so that it never passes the hop. */
export class HopStepper {
  readonly #step: () => Promise<void> | undefined;
  #left = 0;
  /** The worker answers a step first, and then sends the frame with its rows. */
  #awaits: 'answer' | 'frame' | undefined;

  constructor(step: () => Promise<void> | undefined) {
    this.#step = step;
  }

  /** Is true from a press until its hop is shown. */
  get active(): boolean {
    return this.#left > 0;
  }

  start(): void {
    this.#left = TRIES_MAX;
  }

  stop(): void {
    this.#left = 0;
  }

  /** Records that a frame has arrived. */
  received(): void {
    if (this.#awaits === 'frame') this.#awaits = undefined;
  }

  /** Asks for another step, unless one is under way. */
  next(): void {
    if (!this.active || this.#awaits) return;
    this.#left--;
    this.#awaits = 'answer';
    void this.#step()?.finally(() => (this.#awaits = 'frame'));
  }
}
