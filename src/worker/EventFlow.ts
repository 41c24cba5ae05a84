import type { Stream } from '../protocol/messages.ts';

type Step = Stream['step'];
type StreamEvent = Extract<Step, { step: 'events' }>['events'][number];

/** Queue length above which an object's newer event replaces its queued one. */
const SINGLE_MAX = 100;

/** Queue length at which the stream is closed, as an API server does for a slow watcher. */
const WAITING_MAX = 5_000;

const TOO_SLOW: StreamEvent = {
  change: 'ERROR',
  object: {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: 'too many events wait for a page that reads them too slowly',
    reason: 'Expired',
    code: 410,
  },
};

function uidOf(object: unknown): string | undefined {
  return (object as { readonly metadata?: { readonly uid?: string } }).metadata?.uid;
}

/** Sends a stream's events to the page, one message at a time, batching those in between. */
export class EventFlow {
  readonly #send: (s: Step) => void;
  /** The page has not yet acknowledged the last message. */
  #untaken = false;
  #waiting: StreamEvent[] = [];
  #lost = false;

  constructor(send: (s: Step) => void) {
    this.#send = send;
  }

  get untaken(): boolean {
    return this.#untaken;
  }

  /** Is true when the page read too slowly. Nothing more is sent; the stream must be closed. */
  get lost(): boolean {
    return this.#lost;
  }

  /** Sends an event now or with the next message. */
  push(event: StreamEvent): void {
    if (this.#lost) return;
    if (!this.#untaken) {
      this.#untaken = true;
      this.#send({ step: 'events', events: [event] });
      return;
    }
    if (this.#waiting.length >= SINGLE_MAX && this.#replace(event)) return;
    this.#waiting.push(event);
    if (this.#waiting.length < WAITING_MAX) return;
    this.#waiting = [TOO_SLOW];
    this.#lost = true;
  }

  /** Handles the page's acknowledgement of the last message. */
  taken(): void {
    this.#untaken = false;
    this.flush();
  }

  /** Sends the queued events. */
  flush(): void {
    const events = this.#waiting;
    if (events.length === 0) return;
    this.#waiting = [];
    this.#untaken = true;
    this.#send({ step: 'events', events });
  }

  #replace(event: StreamEvent): boolean {
    if (event.change !== 'MODIFIED') return false;
    const uid = uidOf(event.object);
    const i = this.#waiting.findLastIndex((e) => uidOf(e.object) === uid);
    const old = this.#waiting[i];
    if (uid === undefined || !old || old.change === 'DELETED') return false;
    this.#waiting[i] = { change: old.change, object: event.object };
    return true;
  }
}
