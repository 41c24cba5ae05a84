import { LEFT } from '../../../protocol/messages.ts';

/** What activities borrow from the user. Those that follow each other with the same loan hand it on. */
export interface Loan {
  readonly cluster: 'lesson' | 'lecture';
  /** Saves the work that was done with it, and returns to what the user had. */
  giveBack(): Promise<void>;
}

let turns: Promise<unknown> = Promise.resolve();

/** The one queue in which activities start, replace the cluster, and end. */
export function inTurn<T>(work: () => Promise<T> | T): Promise<T> {
  const turn = turns.then(work);
  turns = turn.catch(() => undefined);
  return turn;
}

/** Resolves when that queue is empty. */
export async function turnsTaken(): Promise<void> {
  for (let last; last !== turns;) await (last = turns);
}

/** Rejects as soon as a signal aborts, with an error that `reportFailure` ignores. */
export function unlessAborted<T>(signal: AbortSignal, work: Promise<T> | T): Promise<T> {
  return new Promise((resolve, reject) => {
    const leave = (): void => reject(Object.assign(new Error(LEFT), { code: 'Left' }));
    if (signal.aborted) leave();
    signal.addEventListener('abort', leave);
    void Promise.resolve(work)
      .then(resolve, reject)
      .then(() => signal.removeEventListener('abort', leave));
  });
}

/** Something that runs in place of the user's cluster. It has its player's state. Only `send` starts and ends it. */
export abstract class Activity {
  /** A lecture is its slides, its article and its live demo. Any `other` kind leaves the page as it is. */
  abstract readonly kind: 'lesson' | 'exam' | 'lecture' | 'other';
  abstract readonly loan: Loan;
  readonly #abort = new AbortController();
  /** Aborts at the moment when the activity is left. */
  readonly signal = this.#abort.signal;

  /** Is called once the last activity has ended, unless this one has been left by then. */
  abstract start(): Promise<void> | void;

  /** Is called after the signal has aborted, before anything else may take the cluster. */
  finish(): Promise<void> | void {}

  abort(): void {
    this.#abort.abort();
  }

  /** Calls these functions when the activity is left. */
  onLeft(...stops: readonly (() => void)[]): void {
    for (const stop of stops) this.signal.addEventListener('abort', () => stop());
  }

  /** Waits for something, and rejects if the activity is left first. An order that replaces the cluster must be awaited in full instead. */
  during<T>(work: Promise<T> | T): Promise<T> {
    return unlessAborted(this.signal, work);
  }

  /** Does something in the queue, unless the activity has been left by then. */
  inTurn(work: () => Promise<unknown> | void): Promise<unknown> {
    return inTurn(() => (this.signal.aborted ? undefined : work()));
  }
}
