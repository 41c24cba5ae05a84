import type { Transport } from '../../../clients/kubectl/client/Transport.ts';
import type { KubeResponse } from '../../../engine/kubectl/KubeRequest.ts';
import type { ToPage, ToWorker } from '../../../protocol/messages.ts';
import type { SendOrder, TrialOrder } from '../../../protocol/orders.ts';
import { RunError } from './RunError.ts';

/** A worker that runs experiments: a Web Worker in the page, or a host in Node. */
export interface TrialWorker {
  post(message: ToWorker): void;
  /** Replaces the receiver of its messages. They never arrive during `post`, or in a microtask after it. */
  listen(receive: (message: ToPage) => void): void;
  end(): void;
}

interface Sleeper {
  readonly until: number;
  readonly wake: () => void;
}

/** A run ends with an error after this much virtual time. */
const MINUTES_MAX = 60;

/** Messages are numbered across runs, so that a late response to a cancelled run finds no receiver. */
let lastId = 0;

/**
 * The connection of one run to its worker. The clock moves only while all commands wait, and stops
 * at the next response, so a result does not depend on how fast the messages travel.
 */
export class TrialPort {
  readonly #worker: TrialWorker;
  readonly #closing = new AbortController();
  readonly #receivers = new Map<number, (message: ToPage) => void>();
  readonly #rejections = new Set<(reason: unknown) => void>();
  readonly #sleepers = new Set<Sleeper>();
  /** The number of open requests and watches. */
  #open = 0;
  /** Increases with each message of a command. */
  #sent = 0;
  #isDriving = false;
  #now = 0;
  #deadline = 0;

  constructor(worker: TrialWorker) {
    this.#worker = worker;
    worker.listen((message) => this.#receive(message));
  }

  /** Is aborted when the port is closed. */
  get signal(): AbortSignal {
    return this.#closing.signal;
  }

  /** Replaces the worker's cluster, which also ends whatever an earlier run was doing. */
  async start(order: TrialOrder): Promise<void> {
    await this.order(order);
    this.#setClock(await this.order({ ask: 'now' }));
    this.#deadline = this.#now + MINUTES_MAX * 60e6;
  }

  /** Rejects all pending and later orders and requests. */
  close(reason?: unknown): void {
    if (this.signal.aborted) return;
    this.#worker.post({ type: 'pause' });
    this.#closing.abort(reason);
    for (const reject of this.#rejections) reject(this.signal.reason);
    this.#receivers.clear();
  }

  /** Runs work, but does not wait for it once the port is closed. */
  unlessClosed<T>(work: () => Promise<T>): Promise<T> {
    return this.#untilClosed((resolve, reject) => void work().then(resolve, reject));
  }

  readonly order: SendOrder = (order) =>
    this.#exchange({ type: 'order', id: ++lastId, order }, (message, resolve, reject) => {
      if (message.type === 'done') resolve(message.value as never);
      else if (message.type !== 'failed') return;
      else if (message.code === 'Crashed') this.close(new RunError('crash', message.message));
      else reject(new Error(message.message));
    });

  readonly transport: Transport = {
    now: () => this.#now,
    request: (request) =>
      this.#whileOpen(
        this.#exchange({ type: 'call', id: ++lastId, ...request }, (message, resolve) => {
          if (message.type === 'reply') resolve(message);
        }),
      ),
    watch: (request, onEvent, signal) => {
      const id = ++lastId;
      const cancel = (): void => this.#post({ type: 'cancel', id });
      let response: KubeResponse = { code: 0, body: 'connection refused' };
      const ended = this.#exchange<KubeResponse>(
        { type: 'open', id, ...request, batch: true },
        (message, resolve) => {
          if (message.type !== 'stream') return;
          const { step } = message;
          if (step.step === 'opened') response = { code: step.code, body: step.body };
          if (step.step === 'closed') resolve(response);
          if (step.step !== 'events') return;
          for (const { change, object } of step.events) onEvent({ type: change, object });
          this.#post({ type: 'taken', id });
        },
      );
      if (signal.aborted) cancel();
      else signal.addEventListener('abort', cancel);
      return this.#whileOpen(ended);
    },
    sleep: (us, signal) =>
      this.#untilClosed((resolve) => {
        const wake = (): void => {
          this.#sleepers.delete(sleeper);
          signal.removeEventListener('abort', wake);
          resolve();
        };
        const sleeper = { until: this.#now + Math.max(0, Math.ceil(us)), wake };
        this.#sleepers.add(sleeper);
        signal.addEventListener('abort', wake);
        if (signal.aborted) wake();
        this.#drive();
      }),
  };

  #post(message: ToWorker): void {
    this.#sent++;
    if (!this.signal.aborted) this.#worker.post(message);
  }

  #receive(message: ToPage): void {
    if (message.type === 'crash') this.close(new RunError('crash', message.message));
    if (message.type === 'unloaded') this.close(new RunError('download', message.message));
    const receiver = 'id' in message && this.#receivers.get(message.id);
    if (!receiver) return;
    if ('at' in message) this.#now = message.at;
    receiver(message);
  }

  #setClock(ms: number): void {
    this.#now = Math.round(ms * 1000);
  }

  #untilClosed<T>(
    begin: (resolve: (value: T) => void, reject: (reason: unknown) => void) => void,
  ): Promise<T> {
    let rejection: (reason: unknown) => void;
    return new Promise<T>((resolve, reject) => {
      this.signal.throwIfAborted();
      this.#rejections.add((rejection = reject));
      begin(resolve, reject);
    }).finally(() => this.#rejections.delete(rejection));
  }

  #exchange<T>(
    sent: Extract<ToWorker, { id: number }>,
    receive: (message: ToPage, resolve: (value: T) => void, reject: (error: Error) => void) => void,
  ): Promise<T> {
    return this.#untilClosed<T>((resolve, reject) => {
      this.#receivers.set(sent.id, (message) => receive(message, resolve, reject));
      this.#post(sent);
    }).finally(() => this.#receivers.delete(sent.id));
  }

  #whileOpen(response: Promise<KubeResponse>): Promise<KubeResponse> {
    this.#open++;
    this.#drive();
    return response.finally(() => this.#open--);
  }

  #drive(): void {
    if (this.#isDriving) return;
    this.#isDriving = true;
    this.#runClock().catch((error: unknown) => this.close(error));
  }

  /** Waits for a round trip during which no command has sent anything. */
  async #settle(): Promise<void> {
    let expected;
    do {
      expected = this.#sent + 1;
      await this.order({ ask: 'now' });
    } while (this.#sent !== expected);
  }

  async #runClock(): Promise<void> {
    await this.#settle();
    while (this.#open + this.#sleepers.size > 0) {
      if (this.#now >= this.#deadline)
        throw new RunError('endless', `still running after ${MINUTES_MAX} simulated minutes`);
      const until = Math.min(
        this.#deadline,
        ...[...this.#sleepers].map((sleeper) => sleeper.until),
      );
      const us = Math.max(0, until - this.#now);
      this.#setClock(await this.order({ ask: 'advance', us, untilResponse: true }));
      for (const sleeper of this.#sleepers) if (sleeper.until <= this.#now) sleeper.wake();
      await this.#settle();
    }
    this.#isDriving = false;
  }
}
