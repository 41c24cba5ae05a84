import type { Broadcast } from './Broadcast.ts';
import { broadcastMessage } from './Broadcast.ts';
import type { Backlog, Mailbox } from './Mailbox.ts';
import type { SimEvent } from './SimEvent.ts';

/** Limits how far a process lags, so that memoized results are still there when it catches up. */
const BACKLOG_MAX = 64;

const EMPTY: Backlog = [];

/**
 * Delivers broadcasts, or collects them for processes that have deferred them. Processes with the
 * same messages get the same `Backlog`, so its effect is computed once. Nothing here is state: a
 * process catches up before it takes a step, is changed, saved or hashed.
 */
export class Backlogs {
  readonly #mailboxes: readonly Mailbox[];
  readonly #handle: (message: SimEvent) => void;
  #isDelivering = false;
  #isAnyDeferred = false;

  constructor(mailboxes: readonly Mailbox[], handle: (message: SimEvent) => void) {
    this.#mailboxes = mailboxes;
    this.#handle = handle;
  }

  /**
   * Defers further broadcasts for a call until the next step of the process. Their handling must
   * only change its own state: no entry, no random number, no use of the clock or of causes. Has an
   * effect only while the process handles a broadcast.
   */
  defer(mailbox: Mailbox, call: number, catchUp: (backlog: Backlog) => void): void {
    if (!this.#isDelivering) return;
    this.#isAnyDeferred = true;
    mailbox.backlog = EMPTY;
    mailbox.deferredCall = call;
    mailbox.onBacklog = catchUp;
  }

  /** Handles the entry of a broadcast. */
  deliver(e: SimEvent): void {
    const { actors, calls, incarnations, payload } = e.data as Broadcast;
    const extended = new Map<Backlog, Backlog>();
    this.#isDelivering = true;
    actors.forEach((id, n) => {
      const mailbox = this.#mailboxes[id]!;
      const { backlog } = mailbox;
      const isDeferred =
        mailbox.deferredCall === calls[n] && mailbox.incarnation === incarnations[n];
      if (!backlog || !isDeferred || backlog.length >= BACKLOG_MAX)
        return this.#handle(broadcastMessage(e, n));
      mailbox.backlog = extended.get(backlog);
      if (!mailbox.backlog) extended.set(backlog, (mailbox.backlog = [...backlog, payload]));
    });
    this.#isDelivering = false;
  }

  /** Lets all processes catch up. */
  flush(): void {
    if (this.#isAnyDeferred) for (const mailbox of this.#mailboxes) mailbox.catchUp();
    this.#isAnyDeferred = false;
  }
}
