import type { Clock } from '../kit/Timer.ts';

/** Requests that follow each other faster belong to one action (an Apply of many documents), ms. */
const PAUSE_MS = 120;

/** A request's place in its action. */
interface Place {
  /** For Undo, it belongs to the request before it. */
  readonly continues: boolean;
  /** The action has written before it. */
  readonly followsWrite: boolean;
}

/** Divides the requests of one sender into the user's actions. Each action has one story and one Undo. */
export class ActionTracker {
  readonly #clock: Clock;
  /** Requests that wait for their response, and when the last response came, ms. */
  #open = 0;
  #answeredAt = -Infinity;
  #place: Place = { continues: false, followsWrite: false };
  #separated = false;
  /** Is set during `together`; `begun` after its first request. */
  #span: { begun: boolean } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** A request is open, or the next one may follow at once. */
  get isUnderWay(): boolean {
    return this.#open > 0 || this.#clock.now() - this.#answeredAt <= PAUSE_MS;
  }

  /** Makes the next request begin an action, however soon it follows. */
  separate(): void {
    this.#separated = true;
  }

  /**
   * Makes the requests of `work` one action, however far apart they are. With `joins`, they belong to
   * the action before them.
   */
  async together<T>(work: () => Promise<T>, joins: boolean): Promise<T> {
    const span = (this.#span = { begun: joins });
    try {
      return await work();
    } finally {
      if (this.#span === span) this.#span = undefined;
    }
  }

  /** Records a request. `isBeside` means that another sender's action is under way. */
  begin(writes: boolean, isBeside: boolean): Place {
    const isJoined = this.#span?.begun === true;
    const isNew = this.#separated || !(this.isUnderWay || isJoined);
    const continues = !isNew && (isJoined || this.#place.continues);
    const followsWrite = !isNew && this.#place.followsWrite;
    // A read must not cut the other sender's action into two steps of Undo.
    const passes = isBeside && !writes;
    this.#place = { continues: continues || !passes, followsWrite: followsWrite || writes };
    this.#separated = false;
    if (this.#span) this.#span.begun = true;
    this.#open++;
    return { continues: continues || passes, followsWrite };
  }

  /** Records the response to a request. */
  end(): void {
    this.#open--;
    this.#answeredAt = this.#clock.now();
  }
}
