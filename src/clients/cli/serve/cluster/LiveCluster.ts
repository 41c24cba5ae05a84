import type { ClusterCommand, RequestCommand } from '../../../../engine/api/ClusterCommand.ts';
import type { ApiRequest, ApiResponse } from '../../../../engine/api/Request.ts';
import type { Environment } from '../../../../engine/apiserver/Task.ts';
import type { KubectlListener, StreamStep } from '../../../../engine/operations/KubectlActor.ts';
import { MINUTE, MS, SECOND } from '../../../../engine/sim/time.ts';
import { errorText } from '../../../../worker/run/Refusal.ts';
import type { Run } from '../../../../worker/run/Run.ts';
import type { DataFile } from './DataFile.ts';
import { GAP_MAX_US, skipTime, switchComponents } from './openRun.ts';

/** How far the clock may run ahead of the wall to answer a request at once. */
const LEAD_US = 20 * MS;

/** The further lead in which a slice completes the requests that it has begun. */
const BATCH_US = 5 * MS;

/** The longest run of the engine between two turns of the event loop, and the pause when idle. */
const SLICE_MS = 10;

/** While a page is open, the past is forgotten after this many commands or steps. */
const PAST_COMMANDS = 2000;
const PAST_STEPS = 20_000;

/** Old versions of objects are forgotten each time that clients have sent this many bytes. */
const PAST_BYTES = 64 << 20;

/** Writes that begin no story on the page. */
const ROUTINE = /\/(leases|events)(\/|$)|reviews$|\/(exec|attach)$/;

/** Requests that last as long as a process does. They do not move a paused clock. */
const LONG_RUNNING = /\/(exec|attach)$/;

/** Options of a `LiveCluster`. */
export interface LiveOptions {
  readonly speed: number;
  /** Binaries that stay stopped: `kube-scheduler`. */
  readonly without: readonly string[];
  readonly file: DataFile | undefined;
  readonly log: (line: string) => void;
}

/**
 * Runs a cluster by the wall clock, in slices, and passes it the requests of real clients. Requests
 * that arrive while the clock is too far ahead wait for the same slice and share one commit of etcd.
 */
export class LiveCluster {
  readonly run: Run;
  /** Further receivers of responses: one for each open page. */
  readonly listeners = new Set<KubectlListener>();
  /** Is called before a client's write enters the cluster. */
  onWrite: (() => void) | undefined;
  readonly #options: LiveOptions;
  readonly #calls = new Map<number, (response: ApiResponse) => void>();
  readonly #streams = new Map<number, (step: StreamStep) => void>();
  /** Tickets of the requests for which the clock hurries. */
  readonly #urgent = new Set<number>();
  /** Callbacks that run before the next slice. */
  readonly #arrivals: (() => void)[] = [];
  /** Callbacks that run after the slice, when its commands are in the data file. */
  readonly #deliveries: (() => void)[] = [];
  #speed: number;
  /** The virtual time that is due at the wall time `#wallMs`. */
  #dueUs: number;
  #wallMs = Date.now();
  #stored = 0;
  #receivedBytes = 0;
  #droppedAt = 0;
  #lifecycle = -1;
  readonly #idle = setTimeout(() => this.#wake(), SLICE_MS);
  readonly #soon = setTimeout(() => this.#wake(), 1);
  #woken = false;
  #closed = false;

  constructor(run: Run, options: LiveOptions) {
    this.run = run;
    this.#options = options;
    this.#speed = options.speed;
    this.#dueUs = Math.max(run.cluster.sim.now, this.#wallMs * MS);
    run.cluster.kubectl.listener = {
      answered: (ticket, response) => this.#answered(ticket, response),
      streamed: (ticket, step) => this.#streamed(ticket, step),
    };
  }

  /** The cache and clock of an API server that is ready, or else of the first one. */
  get env(): Environment {
    const { apiServers } = this.run.cluster;
    return (apiServers.find((s) => s.apiServer.ready) ?? apiServers[0]!).apiServer.env;
  }

  /** Sets the virtual seconds per second. At 0 the clock runs only while a request is pending. */
  setSpeed(speed: number): void {
    this.#speed = speed;
    this.#dueUs = this.run.cluster.sim.now;
  }

  /** Starts the keyframes and the trace that a page's Host needs. Without pages they are off. */
  prepareForPage(): void {
    this.#store();
    this.#dropPast(true);
  }

  /** Calls `work` at the start of the next slice. */
  enqueue(work: () => void): void {
    this.#arrivals.push(work);
    this.#wake();
  }

  /** Records and starts a command. Returns its ticket. */
  command(command: ClusterCommand): number {
    this.#wake();
    return this.run.command(command);
  }

  /** Sends a request. `done` gets code 0 when no API server answers. `bytes` is the size of its body. */
  send(
    request: ApiRequest,
    done: (response: ApiResponse) => void,
    bytes = typeof request.body === 'string' ? request.body.length : 0,
  ): void {
    const ticket = this.command(this.#commandOf(request));
    this.#calls.set(ticket, done);
    this.#receivedBytes += bytes;
    if (!LONG_RUNNING.test(request.path)) this.#urgent.add(ticket);
  }

  /** Like `send`, with a promise. */
  request(request: ApiRequest): Promise<ApiResponse> {
    return new Promise((resolve) => this.send(request, resolve));
  }

  /** Opens a watch. Returns a function that ends it. */
  open(request: ApiRequest, onStep: (step: StreamStep) => void): () => void {
    const ticket = this.command({ do: 'open', request: this.#commandOf(request) });
    this.#streams.set(ticket, onStep);
    this.#urgent.add(ticket);
    return () => {
      this.#urgent.delete(ticket);
      if (this.#streams.delete(ticket)) this.command({ do: 'cancel', ticket });
    };
  }

  /** Stops the clock and writes the data file. */
  close(): void {
    this.#closed = true;
    clearTimeout(this.#idle);
    clearTimeout(this.#soon);
    this.#options.file?.rewrite(this.run);
  }

  #commandOf(request: ApiRequest): RequestCommand {
    const background = request.method === 'GET' || ROUTINE.test(request.path);
    if (!background) this.onWrite?.();
    const timeoutUs = Math.round(MINUTE * Math.max(1, this.#speed));
    const { method, path, query, headers, body, user } = request;
    return {
      do: 'request',
      method,
      path,
      query,
      headers,
      body,
      user,
      timeoutUs,
      background,
    } as RequestCommand;
  }

  #answered(ticket: number, response: ApiResponse): void {
    const done = this.#calls.get(ticket);
    if (!done) return this.listeners.forEach((l) => l.answered(ticket, response));
    this.#calls.delete(ticket);
    this.#urgent.delete(ticket);
    this.#deliveries.push(() => done(response));
  }

  #streamed(ticket: number, step: StreamStep): void {
    const onStep = this.#streams.get(ticket);
    if (!onStep) return this.listeners.forEach((l) => l.streamed(ticket, step));
    if ('response' in step) this.#urgent.delete(ticket);
    if ('response' in step ? !step.response.watch : step.step === 'closed')
      this.#streams.delete(ticket);
    this.#deliveries.push(() => onStep(step));
  }

  /** Schedules a slice for when the clock's lead permits it. */
  #wake(): void {
    if (this.#woken) return;
    this.#woken = true;
    const excessUs = this.run.cluster.sim.now - this.#dueUs - LEAD_US;
    const waitMs =
      Math.min(excessUs, BATCH_US) / MS / Math.max(this.#speed, 1) -
      Math.abs(Date.now() - this.#wallMs);
    if (waitMs > 0) setTimeout(() => this.#tick(), Math.ceil(waitMs));
    else setImmediate(() => this.#tick());
  }

  #tick(): void {
    if (this.#closed) return;
    this.#drain(this.#arrivals);
    this.#woken = false;
    const reached = this.#advance();
    this.#supervise();
    this.#store();
    this.#drain(this.#deliveries);
    if (reached) (this.#urgent.size > 0 ? this.#soon : this.#idle).refresh();
    else this.#wake();
  }

  #drain(callbacks: (() => void)[]): void {
    for (const callback of callbacks.splice(0)) {
      try {
        callback();
      } catch (error) {
        this.#options.log(`a request failed: ${errorText(error)}`);
      }
    }
  }

  /** Moves the due time with the wall clock. Only at speed 1 is lost time made up for. */
  #readClock(): void {
    const { now } = this.run.cluster.sim;
    const wallMs = Date.now();
    const elapsedUs = Math.max(0, wallMs - this.#wallMs) * MS;
    this.#wallMs = wallMs;
    const speed = this.#urgent.size > 0 ? Math.max(this.#speed, 1) : this.#speed;
    this.#dueUs = Math.max(this.#dueUs, now - LEAD_US - BATCH_US) + Math.round(elapsedUs * speed);
    if (this.#speed !== 1) this.#dueUs = Math.min(this.#dueUs, now + Math.round(speed * SECOND));
    else if (this.#dueUs - now > GAP_MAX_US) {
      skipTime(this.run, this.#dueUs);
      this.#dropPast();
      this.#options.file?.rewrite(this.run);
    }
  }

  /** Runs one slice. Returns whether the clock has reached the due time. */
  #advance(): boolean {
    this.#readClock();
    if (this.#speed === 0 && this.#urgent.size === 0) return true;
    for (
      let n = 1;
      this.run.step(this.#dueUs + (this.#urgent.size > 0 ? LEAD_US + BATCH_US : 0));
      n++
    ) {
      if (n % 64 === 0 && Date.now() - this.#wallMs > SLICE_MS) return false;
    }
    this.run.idleUntil(this.#dueUs);
    return true;
  }

  /** Restarts a process whose step threw, and keeps the components of `--without` stopped. */
  #supervise(): void {
    const { sim } = this.run.cluster;
    for (const { event, error, survived } of sim.faults.splice(0)) {
      const target = sim.actor(event.to).name;
      this.#options.log(`${target} failed in ${event.what}: ${errorText(error)}`);
      const restart = { do: 'fault', fault: { kind: 'restart', target } } as const;
      if (!survived && this.run.cluster.refusal(restart) === undefined) this.command(restart);
    }
    if (sim.lifecycle !== this.#lifecycle)
      switchComponents(this.run, this.#options.without, 'stop');
    this.#lifecycle = sim.lifecycle;
  }

  #store(): void {
    const full = this.#receivedBytes > PAST_BYTES;
    if (full) {
      this.#receivedBytes = 0;
      this.command({ do: 'compact' });
    }
    const commands = this.run.commandsFrom(this.#stored);
    this.#stored += commands.length;
    this.#options.file?.append(this.run, commands, this.#deliveries.length > 0);
    const steps = this.run.cluster.sim.steps - this.#droppedAt;
    if (full || this.listeners.size === 0 || this.#stored > PAST_COMMANDS || steps > PAST_STEPS)
      this.#dropPast();
  }

  #dropPast(hasPage = this.listeners.size > 0): void {
    this.run.keepsKeyframes = hasPage;
    this.run.cluster.sim.trace.level = hasPage ? 'all' : 'off';
    this.run.dropPast();
    this.#stored = 0;
    this.#droppedAt = this.run.cluster.sim.steps;
  }
}
