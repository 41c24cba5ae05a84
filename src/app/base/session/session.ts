import type {
  Frame,
  Prefetch,
  Reply,
  Stream,
  ToPage,
  ToWorker,
} from '../../../protocol/messages.ts';
import { isKeepOrder } from '../../../protocol/keeping.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import type { Order, Results } from '../../../protocol/orders.ts';
import { closeUnloaded, reportUnloaded } from '../kit/fetchLate.ts';
import { pageClock } from '../kit/pageClock.ts';
import { noteClusterBegun, setCrash, setSilent, setSurvived } from '../stores/clusterStore.ts';
import { director } from '../stores/Director.ts';
import { reportFailure } from '../stores/failureStore.ts';
import { can } from '../stores/permissions.ts';
import { setNoRoom, showOpening, showProgress, usePlayback } from '../stores/playback.ts';
import { haltClock } from '../stores/timeStore.ts';
import { useView } from '../stores/viewStore.ts';
import { noteCommand } from '../stores/workStore.ts';
import { ActionTracker } from './ActionTracker.ts';
import { presentReads } from './fileReads.ts';
import { Renders } from './Renders.ts';
import { Silence } from './Silence.ts';

type Message<T extends ToWorker['type']> = Extract<ToWorker, { type: T }>;

/** A request to the API without what the session adds. */
export type Call = Omit<Message<'call'>, 'type' | 'id'>;

/** A stream of the API without what the session adds. */
export type Open = Omit<Message<'open'>, 'type' | 'id'>;

/** Gets a step of a stream with its virtual time, µs. */
export type OnStream = (step: Stream['step'], at: number) => void;

/** The terminal's commands can run while a button's requests are still open. */
export type Sender = 'page' | 'terminal';

/** Orders that replace the cluster, even during a seek. */
const ANEW: ReadonlySet<Order['ask']> = new Set(['start', 'restore', 'recover']);

/** The error thrown for a worker's `failed` message. */
export class SessionError extends Error {
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

interface Port {
  postMessage(m: ToWorker): void;
  terminate?(): void;
}

interface Waiting {
  resolve(value: unknown): void;
  reject(error: SessionError): void;
}

/** The one connection of the page to its worker. */
class Session {
  #worker: Port | undefined;
  /** Resolves when the first cluster serves. */
  readonly started: Promise<void>;
  #onStarted: () => void = () => undefined;
  /** Resolves when the worker has its first order, and so works while the page is busy. */
  readonly ordered: Promise<void>;
  #onOrdered: () => void = () => undefined;
  /** Resolves when the worker also has all of its code. Downloads that can wait begin then. */
  readonly loaded: Promise<void>;
  #onLoaded: () => void = () => undefined;
  #onPrefetching: () => void = () => undefined;
  /** Why the worker last failed to fetch its code. */
  #downloadError = '';
  readonly #waiting = new Map<number, Waiting>();
  readonly #streams = new Map<number, OnStream>();
  #id = 0;
  #epoch = 0;
  /** Epochs of earlier workers; each worker counts its own from 1. */
  #epochsBefore = 0;
  #version = 0;
  #starting = 0;
  readonly #actions = {
    page: new ActionTracker(pageClock),
    terminal: new ActionTracker(pageClock),
  };
  /** Virtual time of the worker's latest message, µs. Its frame may not have arrived yet. */
  #now = 0;
  /** Virtual time of the latest frame, µs, and what waits for the next one. */
  #framedAt = 0;
  readonly #onFrame: (() => void)[] = [];
  /** The first cluster has been requested; earlier queries would find none. */
  #begun = false;
  /** Messages that wait for the first cluster, or for the end of a seek. */
  #held: ToWorker[] = [];
  readonly #silence = new Silence(setSilent);
  readonly renders = new Renders(() => this.send({ type: 'drawn' }));

  get now(): number {
    return this.#now;
  }

  /** The number of questions and requests so far. */
  get asked(): number {
    return this.#id;
  }

  /** An action is under way: a request is open, or the next one may follow at once. */
  get calling(): boolean {
    return this.#actions.page.isUnderWay || this.#actions.terminal.isUnderWay;
  }

  constructor() {
    this.started = new Promise((resolve) => (this.#onStarted = resolve));
    this.ordered = new Promise((resolve) => (this.#onOrdered = resolve));
    this.loaded = new Promise<void>((resolve) => (this.#onLoaded = resolve)).then(
      () => this.started,
    );
    usePlayback.subscribe(() => this.#release());
  }

  /** Returns the worker, which the first call starts. A block that is never seen starts none. */
  startWorker(): Port {
    if (this.#worker) return this.#worker;
    const worker = new Worker(new URL('../../../worker/worker.ts', import.meta.url), {
      type: 'module',
    });
    worker.onmessage = ({ data: m }: MessageEvent<ToPage>) => {
      this.#silence.heard();
      this.#receive(m.type === 'frame' ? { ...m, epoch: m.epoch + this.#epochsBefore } : m);
    };
    // A worker whose script could not be fetched reports a plain Event.
    worker.onerror = (e) =>
      e.message ? this.#crashed(e.message) : reportUnloaded('the worker could not be loaded');
    this.#worker = worker;
    return worker;
  }

  /** Resolves once the worker has requested its first download and the stored boots of these clusters. */
  prefetch(configs: Prefetch['configs']): Promise<void> {
    const worker = this.startWorker();
    if (!(worker instanceof Worker)) return Promise.resolve();
    worker.postMessage({ type: 'prefetch', configs } satisfies Prefetch);
    return new Promise((resolve) => (this.#onPrefetching = resolve));
  }

  /** Stops the worker for good, before the page is loaded again. */
  terminate(): void {
    this.#worker?.terminate?.();
  }

  /** Ends a worker that hangs. Messages wait until the next worker has been given a cluster. */
  endWorker(): void {
    this.terminate();
    this.#worker = undefined;
    this.#begun = false;
    this.#epochsBefore = this.#epoch;
    this.#silence.stop();
    const reason = 'the engine did not answer and was restarted';
    this.#rejectAll(reason);
    for (const on of this.#streams.values()) on({ step: 'closed', reason }, this.#now);
    this.#streams.clear();
  }

  /** Uses a cluster that runs elsewhere in place of a worker. Returns the receiver of its messages. */
  connect(port: Port): (m: ToPage) => void {
    this.#worker = port;
    this.#onLoaded();
    this.#begun = true;
    this.#release();
    return (m) => {
      this.#receive(m);
      this.#onStarted();
    };
  }

  /** Sends a message that has no response. */
  send(m: Exclude<ToWorker, { id: number }> | Message<'taken'>): void {
    if (this.#begun) this.startWorker().postMessage(m);
    else this.#held.push(m);
  }

  pause(): void {
    this.send({ type: 'pause' });
    this.renders.hurry();
  }

  play(pace?: Pace): void {
    this.send(pace === undefined ? { type: 'play' } : { type: 'play', pace });
  }

  /**
   * Sends a query or order; rejects with a `SessionError`. `leads` means that it is part of moving
   * to another moment, for which all other messages wait. While causes are hidden, answers lack them.
   */
  order<A extends Order['ask']>(
    order: Extract<Order, { ask: A }>,
    leads = ANEW.has(order.ask) || isKeepOrder(order),
  ): Promise<Results[A]> {
    const given: Order = order;
    if (given.ask === 'command') {
      director.action();
      noteCommand(given.command);
    }
    if (ANEW.has(order.ask)) noteClusterBegun();
    const begins = order.ask === 'start' || order.ask === 'arrive';
    const hiding = !can('seeCauses') && { hidesCauses: true };
    const answer = this.#ask<Results[A]>((id) => {
      if (begins) this.#starting = id;
      const noted = given.ask === 'command' ? { ...given, reads: presentReads() } : given;
      return { type: 'order', id, order: { ...hiding, ...noted } };
    }, leads);
    if (leads) this.#onOrdered();
    if (begins && !this.#begun) {
      this.#begun = true;
      this.#release();
    }
    return answer;
  }

  /** Resolves once the frame of the worker's present moment has arrived. Results overtake frames. */
  async caughtUp(): Promise<void> {
    const now = await this.order({ ask: 'now' });
    const epoch = this.#epoch;
    while (this.#framedAt / 1000 < now && this.#epoch === epoch)
      await new Promise<void>((resolve) => this.#onFrame.push(resolve));
  }

  /** Makes a sender's next request begin an action of its own, however soon it follows. */
  separate(sender: Sender = 'page'): void {
    this.#actions[sender].separate();
  }

  /** Makes the page's requests during `work` one action; with `joins`, a part of the last one. */
  together<T>(work: () => Promise<T>, joins = false): Promise<T> {
    return this.#actions.page.together(work, joins);
  }

  /** Sends an API request and returns the API server's response. */
  async call(request: Call, sender: Sender = 'page'): Promise<Reply> {
    const actions = this.#actions[sender];
    const other = this.#actions[sender === 'page' ? 'terminal' : 'page'];
    const writes = request.method !== 'GET';
    const { continues, followsWrite } = actions.begin(writes, other.isUnderWay);
    if (writes && !followsWrite) director.action();
    else if (!continues) director.read();
    noteCommand({ do: 'request', ...request });
    // Reads before an action's first write have no hops, and do not wait for those of another story.
    const onlyReads = !writes && !followsWrite;
    const hurry = request.hurry === true || (onlyReads && useView.getState().pace === 'story');
    try {
      const notes = { hurry, continues, reads: presentReads() };
      return await this.#ask<Reply>((id) => ({ type: 'call', id, ...request, ...notes }));
    } finally {
      actions.end();
    }
  }

  /**
   * Opens a watch or followed log. An event is acknowledged when `on` returns. Returns a function
   * that closes the stream.
   */
  open(request: Open, on: OnStream): () => void {
    const id = ++this.#id;
    this.#streams.set(id, on);
    this.#say({ type: 'open', id, ...request, reads: presentReads() });
    return () => this.#say({ type: 'cancel', id });
  }

  /** Sends an order or a request to a hidden cluster. It is neither narrated nor counted as work. */
  askHidden(message: Omit<Message<'order'>, 'id'> | Omit<Message<'call'>, 'id'>): Promise<unknown> {
    return this.#ask((id) => ({ ...message, id }));
  }

  #ask<T>(message: (id: number) => ToWorker, leads = false): Promise<T> {
    const id = ++this.#id;
    return new Promise<T>((resolve, reject) => {
      this.#waiting.set(id, { resolve: (v) => resolve(v as T), reject });
      this.#say(message(id), leads);
    });
  }

  /** Sends a question or request now, or once there is a cluster and no seek is under way. */
  #say(m: ToWorker, leads = false): void {
    if (this.#open || leads) this.startWorker().postMessage(m);
    else this.#held.push(m);
  }

  /** Is true when a cluster exists and no seek is in progress. */
  get #open(): boolean {
    return this.#begun && usePlayback.getState().seeking === 0;
  }

  #release(): void {
    if (this.#open) for (const m of this.#held.splice(0)) this.startWorker().postMessage(m);
  }

  #receive(m: ToPage): void {
    switch (m.type) {
      case 'ready':
        closeUnloaded(this.#downloadError);
        return this.#onLoaded();
      case 'unloaded':
        this.#downloadError = m.message;
        return reportUnloaded(m.message);
      case 'prefetching':
        return this.#onPrefetching();
      case 'alive':
        return;
      case 'frame':
        return this.renders.draw((taken) => this.#frame(m, taken), m.unchanged);
      case 'progress':
        return this.renders.draw((taken) => {
          showProgress(m);
          taken();
        });
      case 'opening':
        return showOpening(m);
      case 'reply':
        if (!m.isHidden) this.#now = m.at;
        return this.#settle(m.id, (w) => w.resolve(m));
      case 'done':
        if (m.id === this.#starting) this.#onStarted();
        return this.#settle(m.id, (w) => w.resolve(m.value));
      case 'failed':
        return this.#failed(m.id, new SessionError(m.code, m.message));
      case 'stream':
        if (!m.isHidden) this.#now = m.at;
        this.#streams.get(m.id)?.(m.step, m.at);
        if (m.step.step === 'closed') this.#streams.delete(m.id);
        if (m.step.step === 'events') this.send({ type: 'taken', id: m.id });
        return;
      case 'survived':
        setSurvived(m.message);
        return;
      case 'crash':
        this.#crashed(m.message);
    }
  }

  /** Handles a frame. Requests a new base after a version gap. */
  #frame(f: Frame, taken: () => void): void {
    this.#now = f.now;
    if (f.base) {
      showOpening(undefined);
      setNoRoom(false);
    }
    const next = f.base || (f.epoch === this.#epoch && f.version === this.#version + 1);
    if (!next) {
      this.send({ type: 'base' });
      return taken();
    }
    this.#epoch = f.epoch;
    this.#version = f.version;
    this.#framedAt = f.now;
    director.receive(f, taken);
    for (const resolve of this.#onFrame.splice(0)) resolve();
  }

  /** An exception in the worker is reported here, so that no caller can drop it. */
  #failed(id: number, error: SessionError): void {
    if (id === this.#starting) showOpening(undefined);
    if (error.code === 'InternalError') reportFailure(error);
    this.#settle(id, (w) => w.reject(error));
  }

  #settle(id: number, f: (w: Waiting) => void): void {
    const w = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (w) f(w);
  }

  #crashed(crash: string): void {
    setCrash(crash);
    this.#rejectAll(crash);
  }

  #rejectAll(message: string): void {
    haltClock();
    for (const w of this.#waiting.values()) w.reject(new SessionError('Crashed', message));
    this.#waiting.clear();
    this.#held = [];
  }
}

export const session = new Session();
