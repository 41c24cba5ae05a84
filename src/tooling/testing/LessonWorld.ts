import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { LessonPort } from '../../course/lessons/Attempt.ts';
import { Attempt } from '../../course/lessons/Attempt.ts';
import type { Lesson } from '../../course/lessons/Lesson.ts';
import type { ProjectFiles } from '../../course/lessons/project.ts';
import type { Outcome } from '../../course/lessons/runCommand.ts';
import { runCommand } from '../../course/lessons/runCommand.ts';
import type { Frame, ToPage, ToWorker } from '../../protocol/messages.ts';
import type { Order, SendOrder } from '../../protocol/orders.ts';
import { startConfig } from '../../course/lessons/startConfig.ts';
import { withAddons } from '../../course/scenarios/templates.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';
import { Run } from '../../worker/run/Run.ts';
import { bootedRun } from './booted.ts';
import { testHost } from './testHost.ts';

const TEMPLATES = join(import.meta.dirname, '../../course/scenarios/templates');

/** A command that waits for longer than this fails, µs. */
const WAIT_MAX_US = 120e6;

const HIDDEN = { hidden: 1 };

/** Runs lessons in Node, on the worker's host. The clock is paused and moves only on request. */
export class LessonWorld implements LessonPort {
  readonly #inbox: ToPage[] = [];
  /** The receivers of the passive requests and watches, by id. */
  readonly #receivers = new Map<number, (m: ToPage) => void>();
  readonly #afterSlice: (() => void)[] = [];
  #ms = 0;
  readonly #host = testHost(
    (m) => {
      const receiver = 'id' in m && this.#receivers.get(m.id);
      if (receiver) queueMicrotask(() => receiver(m));
      else this.#inbox.push(m);
    },
    () => this.#ms++,
  );
  /** Lower ids are those of the page's session. */
  #id = 1e9;
  /** When the last step or check began, µs. */
  #since = 0;
  #home = new Map<string, string>();

  readonly files: ShellFiles = {
    names: () => [...this.#home.keys()],
    read: (name) => this.#home.get(name),
    write: (name, text) => void this.#home.set(name, text),
    remove: (name) => void this.#home.delete(name),
  };

  /** The open run, which `resume` can return to. */
  get present(): Run {
    return this.#host.present!.run;
  }

  /** Virtual time, µs. */
  get now(): number {
    return this.#host.present?.run.cluster.sim.now ?? 0;
  }

  get cluster(): Cluster {
    return this.#host.present!.run.cluster;
  }

  readonly order: SendOrder = async (order) => {
    const value = this.#order(order, {});
    if (order.ask !== 'advance') this.#since = this.now;
    return value as never;
  };

  readonly transport: Transport = {
    request: async (request) => this.#call(request, {}),
    watch: () => Promise.reject(new Error('the built-in lessons open no watch')),
    now: () => this.now,
    sleep: async (us) => {
      if (this.now - this.#since > WAIT_MAX_US) throw new Error('the command does not end');
      await this.order({ ask: 'advance', us });
    },
  };

  /** The connection to a hidden cluster, from which the result of a task is read. */
  readonly hidden: Pick<LessonPort, 'order' | 'hurried'> = {
    order: async (order) => this.#order(order, HIDDEN) as never,
    hurried: {
      ...this.transport,
      request: async (request) => this.#call(request, HIDDEN),
      now: () => Math.round(Number(this.#order({ ask: 'now' }, HIDDEN)) * 1000),
      sleep: async (us) => void this.#order({ ask: 'advance', us }, HIDDEN),
    },
  };

  readonly hurried = this.transport;

  readonly passive: LessonPort['passive'] = {
    request: (request) =>
      new Promise((resolve) => {
        this.#receivers.set(++this.#id, (m) => m.type === 'reply' && resolve(m));
        this.#host.receive({ type: 'call', id: this.#id, ...request });
      }),
    watch: (request, onEvent, signal) =>
      new Promise((resolve) => {
        const id = ++this.#id;
        this.#receivers.set(id, (m) => {
          if (m.type !== 'stream') return;
          if (m.step.step === 'closed') resolve({ code: 200, body: undefined });
          if (m.step.step !== 'events') return;
          for (const { change, object } of m.step.events) onEvent({ type: change, object });
          this.#host.receive({ type: 'taken', id });
        });
        signal.addEventListener('abort', () => this.#host.receive({ type: 'cancel', id }));
        this.#host.receive({ type: 'open', id, ...request, batch: true });
      }),
  };

  template(id: string): Promise<string> {
    return withAddons(id, (name) => readFile(join(TEMPLATES, `${name}.yaml`), 'utf8'));
  }

  /** Replaces the cluster by one that has just booted. */
  boot(start: Parameters<typeof startConfig>[0]): void {
    this.resume(bootedRun(startConfig(start)));
  }

  /** Starts a lesson's cluster and brings it to the beginning of a task. */
  async open(lesson: Lesson, task = 0, stages?: readonly ProjectFiles[]): Promise<Attempt> {
    this.boot(lesson.start);
    const attempt = new Attempt(lesson, this);
    await attempt.prepare(task, stages);
    return attempt;
  }

  /** Returns a function that brings back the present cluster, without its past, and the present files. */
  save(): () => void {
    const { cluster, commands } = this.present;
    const { config } = cluster;
    const origin = { cluster: cluster.save(), commands };
    const home = [...this.#home];
    return () => {
      this.#home = new Map(home);
      this.resume(new Run(config, origin));
    };
  }

  /** Like `save`, but the function also continues an attempt. */
  snapshot({ lesson, records }: Attempt): () => Attempt {
    const restore = this.save();
    const kept = structuredClone(records);
    return () => {
      restore();
      return new Attempt(lesson, this, structuredClone(kept));
    };
  }

  /** Continues with another run. */
  resume(run: Run): void {
    run.cluster.sim.trace.level = 'all';
    this.#host.resume({
      run,
      profiles: { open: 'lab', aside: new Map(), held: this.#host.present?.profiles.held },
      running: false,
      pace: 1,
    });
    this.#since = this.now;
  }

  async advance(seconds: number): Promise<void> {
    await this.order({ ask: 'advance', us: Math.round(seconds * 1e6) });
  }

  /** Runs a line as if it were typed in the terminal. */
  run(line: string): Promise<Outcome> {
    return runCommand(line, this, new AbortController().signal);
  }

  /** Like `run`, but the requests of the line are one action, as in the page. */
  type(line: string): Promise<Outcome> {
    let calls = 0;
    const request: Transport['request'] = (one) =>
      this.transport.request(Object.assign({ continues: calls++ > 0 }, one));
    const port = {
      order: this.order,
      files: this.files,
      transport: { ...this.transport, request },
    };
    return runCommand(line, port, new AbortController().signal);
  }

  /** Replaces the run by its record, as a reload of the page does. */
  reload(): void {
    const record = this.present.record(() => true);
    const run = Run.from(record);
    run.goTo(record.moment, () => false);
    this.resume(run);
  }

  /** Goes to the moment before the last change, as the page's Undo does. */
  async undo(): Promise<void> {
    const at = await this.order({ ask: 'lastChange' });
    if (at > 0) await this.order({ ask: 'seek', at: at - 1 });
  }

  /** Seeks to a moment, and returns the rows that the page would get. */
  async frameAt(at: number): Promise<Frame> {
    await this.order({ ask: 'seek', at });
    this.#host.receive({ type: 'drawn' });
    this.#host.frame();
    return this.#inbox.splice(0).find((m) => m.type === 'frame')!;
  }

  /** Handles a message of the page's session at once. The clock runs for each request, and no frame is drawn. */
  relay(message: ToWorker, respond: (m: ToPage) => void): void {
    if ('id' in message) this.#receivers.set(message.id, respond);
    const isLiveCall = message.type === 'call' && message.hidden === undefined;
    this.#host.receive(isLiveCall ? { ...message, run: true } : message);
    while (this.#host.busy) {
      this.#host.slice();
      this.#afterSlice.shift()?.();
    }
  }

  /** Calls back in the middle of the next relayed message that runs the clock. */
  afterNextSlice(callback: () => void): void {
    this.#afterSlice.push(callback);
  }

  #order(order: Order, to: Partial<typeof HIDDEN>): unknown {
    const m = this.#send({ type: 'order', id: ++this.#id, order, ...to });
    if (m.type === 'failed') throw Object.assign(new Error(m.message), { code: m.code });
    if (m.type !== 'done') throw new Error(m.type);
    return m.value;
  }

  #call(request: Parameters<Transport['request']>[0], to: Partial<typeof HIDDEN>) {
    const m = this.#send({ type: 'call', id: ++this.#id, ...request, run: true, ...to });
    if (m.type !== 'reply') throw new Error('message' in m ? m.message : m.type);
    return m;
  }

  #send(message: ToWorker): ToPage {
    this.#host.receive(message);
    while (this.#inbox.length === 0) {
      if (!this.#host.busy) throw new Error(`no answer to ${JSON.stringify(message)}`);
      this.#host.slice();
    }
    return this.#inbox.shift()!;
  }
}
