import type { ClusterCommand } from '../../engine/api/ClusterCommand.ts';
import type { StreamStep } from '../../engine/operations/KubectlActor.ts';
import type { SwitchCommand } from '../../engine/operations/ProxySwitch.ts';
import { switchError } from '../../engine/operations/ProxySwitch.ts';
import { stoppingFault } from '../../engine/sim/StepFault.ts';
import { onAbort } from '../kubectl/client/onAbort.ts';
import { SkippedObjects } from '../kubectl/client/SkippedObjects.ts';
import type { Transport } from '../kubectl/client/Transport.ts';
import type {
  KubeRequest,
  KubeResponse,
  KubeWatchEvent,
} from '../../engine/kubectl/KubeRequest.ts';
import { Refusal, errorText } from '../../worker/run/Refusal.ts';
import type { Run } from '../../worker/run/Run.ts';

/** Steps after which the event loop gets a turn. */
const SLICE_STEPS = 2000;

/** The real function, also after a test has installed fake timers. */
const nextTurn = setImmediate;

/** Receivers of a stream's response, events and end. */
export interface StreamListener {
  readonly onOpen: (response: KubeResponse) => void;
  readonly onEvent: (event: KubeWatchEvent) => void;
  readonly onClose: () => void;
}

/** The part of a `Run` that a driver uses. */
export type Runnable = Pick<Run, 'cluster' | 'command' | 'step' | 'idleUntil'>;

interface Timer {
  /** Virtual time, µs. */
  readonly at: number;
  readonly fire: () => void;
}

/**
 * Runs a cluster in this thread, as fast as possible and only while a call is pending. After each
 * step that answers a caller it yields to the event loop, so the caller continues at exactly that
 * virtual time. Results therefore do not depend on the speed of the machine.
 */
export class Driver<R extends Runnable = Run> implements Transport {
  /** Whether an open `watch` runs the clock. Is false when the owner runs it in real time. */
  watchesRunClock = true;
  readonly skipped = new SkippedObjects();
  #run: R;
  /** The reject functions of the promises for which the clock runs. */
  readonly #pending = new Set<(error: unknown) => void>();
  readonly #calls = new Map<number, (response: KubeResponse) => void>();
  readonly #streams = new Map<number, StreamListener>();
  /** Sorted by time. */
  #timers: Timer[] = [];
  /** Callbacks that run after the current step, because they may send commands. */
  readonly #deliveries: (() => void)[] = [];
  #scheduled = false;
  #holds = 0;
  #crash: Refusal | undefined;
  /** An error that occurred while no call was pending. */
  #unreported: unknown;

  constructor(run: R) {
    this.#run = run;
    this.replace(run);
  }

  get run(): R {
    return this.#run;
  }

  /** Continues with another run. Streams of the old one end and its pending calls reject. */
  replace(run: R): void {
    this.#reject(new Refusal('Replaced', 'the cluster was replaced while the call was pending'));
    for (const ticket of this.#streams.keys()) this.#cancel(ticket);
    this.#calls.clear();
    this.#deliveries.length = 0;
    this.#timers = [];
    this.#crash = undefined;
    this.skipped.clear();
    this.#run = run;
    run.cluster.kubectl.listener = {
      answered: (ticket, { code, body, headers = {} }) =>
        this.#deliveries.push(() => {
          this.#calls.get(ticket)?.(structuredClone({ code, body, headers }));
          this.#calls.delete(ticket);
        }),
      streamed: (ticket, step) => this.#deliveries.push(() => this.#streamed(ticket, step)),
    };
  }

  now(): number {
    return this.#run.cluster.sim.now;
  }

  /** Records and starts a command and returns its ticket. Throws if the cluster refuses it. */
  command(command: ClusterCommand): number {
    const refusal = this.#run.cluster.refusal(command);
    if (refusal !== undefined) throw new Refusal('BadArgument', refusal);
    return this.#run.command(structuredClone(command));
  }

  /** Switches kube-proxy's mode and returns the command's ticket. Rejects if the cluster refuses. */
  async switchMode(command: SwitchCommand): Promise<number> {
    const ticket = this.command(command);
    const response = await this.runUntil<KubeResponse>((done) => this.#calls.set(ticket, done));
    const error = switchError(response);
    if (error !== undefined) throw new Refusal('NotSwitched', error);
    return ticket;
  }

  request(request: KubeRequest, signal?: AbortSignal): Promise<KubeResponse> {
    return this.runUntil((done) => {
      const remove = onAbort(signal, () => done({ code: 0, body: 'context canceled' }));
      this.#calls.set(this.command({ do: 'request', ...request }), (response) => {
        remove();
        done(response);
      });
    });
  }

  watch(
    request: KubeRequest,
    onEvent: StreamListener['onEvent'],
    signal: AbortSignal,
  ): Promise<KubeResponse> {
    const start = (done: (response: KubeResponse) => void): void => {
      let response: KubeResponse = { code: 0, body: 'connection refused' };
      if (signal.aborted) return done(response);
      const onOpen = (r: KubeResponse): void => void (response = r);
      const cancel = this.open(request, { onOpen, onEvent, onClose: () => done(response) });
      onAbort(signal, cancel);
    };
    return this.watchesRunClock ? this.runUntil(start) : new Promise(start);
  }

  sleep(us: number, signal?: AbortSignal): Promise<void> {
    return this.runUntil((done) => {
      const end = (): void => {
        clear();
        remove();
        done();
      };
      const clear = this.after(us, end);
      const remove = onAbort(signal, end);
      if (signal?.aborted) end();
    });
  }

  /** Opens a stream without running the clock. Returns a function that ends it. */
  open(request: KubeRequest, listener: StreamListener): () => void {
    const ticket = this.command({ do: 'open', request: { do: 'request', ...request } });
    this.#streams.set(ticket, listener);
    return () => {
      if (this.#streams.get(ticket) === listener) this.#cancel(ticket);
    };
  }

  /** Sets a timer in virtual time without running the clock. Returns a function that clears it. */
  after(us: number, fire: () => void): () => void {
    const timer = { at: this.now() + us, fire };
    this.#timers = [...this.#timers, timer].sort((a, b) => a.at - b.at);
    return () => void (this.#timers = this.#timers.filter((t) => t !== timer));
  }

  /** Calls `start` and runs the clock until it has called `done`. */
  runUntil<T = void>(start: (done: (value: T) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const error = this.#crash ?? this.#unreported;
      this.#unreported = undefined;
      if (error !== undefined) return reject(error);
      let finished = false;
      start((value) => {
        finished = true;
        this.#pending.delete(reject);
        resolve(value);
      });
      if (!finished) this.#pending.add(reject);
      this.#schedule();
    });
  }

  /** Stops the clock while work in real time lasts, so that its duration changes no result. */
  holdFor<T>(work: Promise<T>): Promise<T> {
    this.#holds++;
    return work.finally(() => {
      this.#holds--;
      this.#schedule();
    });
  }

  /** Rejects the pending calls with an error, or the next call if none is pending. */
  fail(error: unknown): void {
    if (this.#pending.size === 0) this.#unreported ??= error;
    this.#reject(error);
  }

  #reject(error: unknown): void {
    for (const reject of this.#pending) reject(error);
    this.#pending.clear();
  }

  #schedule(): void {
    if (this.#scheduled || this.#pending.size === 0) return;
    this.#scheduled = true;
    nextTurn(() => {
      this.#scheduled = false;
      if (this.#holds > 0) return;
      try {
        if (this.#pending.size > 0) this.#slice();
      } catch (error) {
        this.fail(error);
      }
      this.#schedule();
    });
  }

  #slice(): void {
    const { faults } = this.#run.cluster.sim;
    for (let n = 0; n < SLICE_STEPS && this.#deliveries.length === 0; n++) {
      if (!this.#run.step(this.#timers[0]?.at ?? Infinity)) return this.#fireTimer();
      if (faults.length === 0) continue;
      const fault = stoppingFault(faults.splice(0));
      if (!fault) continue;
      this.#crash = new Refusal('Crashed', `the simulation failed: ${errorText(fault.error)}`);
      throw this.#crash;
    }
    while (this.#deliveries.length > 0) this.#deliveries.shift()!();
  }

  #fireTimer(): void {
    const timer = this.#timers.shift();
    if (!timer || timer.at === Infinity)
      throw new Refusal('Unreachable', 'no process of the cluster runs');
    this.#run.idleUntil(timer.at);
    timer.fire();
  }

  #streamed(ticket: number, step: StreamStep): void {
    const listener = this.#streams.get(ticket);
    if ('response' in step) {
      const { code, body, watch } = step.response;
      listener?.onOpen(structuredClone({ code, body }));
      if (!watch) this.#close(ticket);
    } else if (step.step === 'event') {
      const { type, object } = step.reply.event;
      listener?.onEvent(structuredClone({ type, object }));
    } else this.#close(ticket);
  }

  #cancel(ticket: number): void {
    this.#run.command({ do: 'cancel', ticket });
    this.#close(ticket);
  }

  #close(ticket: number): void {
    const listener = this.#streams.get(ticket);
    this.#streams.delete(ticket);
    listener?.onClose();
  }
}
