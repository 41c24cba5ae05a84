import type { ApiResponse } from '../engine/api/Request.ts';
import type { StreamStep } from '../engine/operations/KubectlActor.ts';
import { switchError } from '../engine/operations/ProxySwitch.ts';
import type { Stream, ToPage, ToWorker } from '../protocol/messages.ts';
import { LEFT } from '../protocol/messages.ts';
import type { Order } from '../protocol/orders.ts';
import { EventFlow } from './EventFlow.ts';
import { requestOf } from './requestOf.ts';
import { ResponseLog } from './run/ResponseLog.ts';
import type { Run } from './run/Run.ts';

type Asking = Extract<ToWorker, { type: 'call' | 'open' }>;

/** A request or stream of the page, or its order for a command that has a response. */
interface Open {
  readonly id: number;
  readonly kind: 'call' | 'open' | 'order';
  /** The request advances the clock even while it is paused. */
  readonly run: boolean;
  /** The request makes the clock run at full speed. */
  readonly hurry: boolean;
  /** Stream events queued for the page. */
  readonly events: EventFlow;
}

/** Tracks the page's open requests and streams and delivers their responses. */
export class OpenRequests {
  /** The number of responses and stream events so far. */
  received = 0;
  readonly #post: (m: ToPage) => void;
  readonly #clock: () => number;
  #run: Run | undefined;
  /** By ticket. */
  readonly #open = new Map<number, Open>();
  #urgent = 0;
  #hasty = 0;
  #hastyAt = -Infinity;

  constructor(post: (m: ToPage) => void, clock: () => number) {
    this.#post = post;
    this.#clock = clock;
  }

  /** Is true while an open request advances a paused clock. */
  get urgent(): boolean {
    return this.#urgent > 0;
  }

  /** Is true while an open request makes the running clock go at full speed. */
  get hasty(): boolean {
    return this.#hasty > 0;
  }

  /** When the last hurried request was answered, ms. */
  get hastyAt(): number {
    return this.#hastyAt;
  }

  /** Is true while neither a request nor a stream is open. */
  get isEmpty(): boolean {
    return this.#open.size === 0;
  }

  /** Is true while a request awaits its response. */
  get calling(): boolean {
    for (const o of this.#open.values()) if (o.kind !== 'open') return true;
    return false;
  }

  /** Is true when a stream that advances the paused clock has an unacknowledged event. */
  get untaken(): boolean {
    if (this.#urgent === 0) return false;
    for (const o of this.#open.values()) if (o.run && o.events.untaken) return true;
    return false;
  }

  /** Switches to another cluster or moment and ends the requests open in the old one. */
  begin(run: Run): void {
    this.#leave();
    this.#run = run;
    const log = ResponseLog.of(run);
    run.cluster.kubectl.listener = {
      answered: (ticket, response) => {
        log.replied(ticket, response);
        this.#answered(ticket, response);
      },
      streamed: (ticket, step) => {
        if ('response' in step) log.replied(ticket, step.response);
        this.#streamed(ticket, step);
      },
    };
  }

  /** Sends a request into the cluster as a recorded command. */
  submit(m: Asking): void {
    if (!this.#run) {
      this.#reply(m.id, 0, { code: 0, body: 'no cluster was started' });
      return;
    }
    const { id, run = false } = m;
    const hurry = m.type === 'call' && m.hurry === true;
    const request = requestOf(m);
    const ticket =
      m.type === 'call'
        ? this.#run.command(request, m)
        : this.#run.command({ do: 'open', request }, m);
    this.#add(ticket, { id, kind: m.type, run, hurry }, m.type === 'open' && m.batch);
  }

  /** Returns the result of the order for a command; undefined if it follows with the response. */
  resultOf(id: number, order: Extract<Order, { ask: 'command' }>, root: number) {
    if (order.command.do !== 'proxyMode') return root;
    this.#add(root, { id, kind: 'order', run: true, hurry: order.hurry ?? true });
    return undefined;
  }

  #add(ticket: number, open: Omit<Open, 'events'>, batch = false): void {
    const events = new EventFlow((step) => {
      if (step.step !== 'events' || batch) return this.#step(open.id, step);
      for (const event of step.events) this.#step(open.id, { step: 'event', ...event });
    });
    this.#open.set(ticket, { ...open, events });
    if (open.run) this.#urgent++;
    if (open.hurry) this.#hasty++;
  }

  /** Handles the page's acknowledgement of a stream's latest events. */
  taken(id: number): void {
    for (const [ticket, o] of this.#open) {
      if (o.id !== id) continue;
      o.events.taken();
      if (o.events.lost) this.#end(ticket, 'the page reads too slowly');
    }
  }

  /**
   * Sends the queued events, so that whoever has advanced the clock sees all of them up to that
   * moment. Streams that advance the clock themselves already stop it at each event.
   */
  flush(): void {
    for (const { run, events } of this.#open.values()) if (!run) events.flush();
  }

  /** Ends a stream. */
  cancel(id: number): void {
    const found = [...this.#open].find(([, o]) => o.id === id && o.kind === 'open');
    if (found) this.#end(found[0], 'cancelled');
  }

  /** Fails a request that was never submitted because the run switched to another moment. */
  refuse({ id, type }: Asking): void {
    if (type === 'call') this.#reply(id, 0, { code: 0, body: LEFT });
    else this.#step(id, { step: 'closed', reason: LEFT });
  }

  #leave(): void {
    const reason = LEFT;
    for (const { id, kind, events } of this.#open.values()) {
      if (kind === 'call') this.#reply(id, 0, { code: 0, body: reason });
      else if (kind === 'order') this.#post({ type: 'failed', id, code: 'Left', message: reason });
      else {
        events.flush();
        this.#step(id, { step: 'closed', reason });
      }
    }
    this.#open.clear();
    this.#urgent = 0;
    this.#hasty = 0;
  }

  /** Virtual time, µs. */
  get #now(): number {
    return this.#run?.cluster.sim.now ?? 0;
  }

  #reply(id: number, root: number, { code, body, headers }: ApiResponse): void {
    const more = headers ? { headers } : {};
    this.#post({ type: 'reply', id, code, body, ...more, root, at: this.#now });
  }

  #step(id: number, step: Stream['step']): void {
    this.#post({ type: 'stream', id, at: this.#now, step });
  }

  #close(ticket: number): void {
    const open = this.#open.get(ticket);
    if (open?.run) this.#urgent--;
    if (open?.hurry) {
      this.#hasty--;
      this.#hastyAt = this.#clock();
    }
    this.#open.delete(ticket);
  }

  /** Ends a stream from the page's side. */
  #end(ticket: number, reason: string): void {
    this.#run?.command({ do: 'cancel', ticket });
    this.#closed(ticket, reason);
  }

  #closed(ticket: number, reason: string): void {
    const open = this.#open.get(ticket);
    if (!open) return;
    open.events.flush();
    this.#close(ticket);
    this.#step(open.id, { step: 'closed', reason });
  }

  #answered(ticket: number, response: ApiResponse): void {
    const open = this.#open.get(ticket);
    if (!open) return;
    this.received++;
    this.#close(ticket);
    const { id, kind } = open;
    if (kind !== 'order') return this.#reply(id, ticket, response);
    const message = switchError(response);
    if (message === undefined) this.#post({ type: 'done', id, value: ticket });
    else this.#post({ type: 'failed', id, code: 'NotSwitched', message });
  }

  #streamed(ticket: number, s: StreamStep): void {
    const open = this.#open.get(ticket);
    if (!open) return;
    this.received++;
    if ('response' in s) {
      const { code, body, watch } = s.response;
      this.#step(open.id, { step: 'opened', code, body });
      if (!watch) this.#closed(ticket, 'end');
    } else if (s.step === 'event') {
      const { type: change, object } = s.reply.event;
      open.events.push({ change, object });
    } else {
      this.#closed(ticket, s.reason);
    }
  }
}
