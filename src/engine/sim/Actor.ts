import type { Stream } from './Connections.ts';
import type { Handler } from './Mailbox.ts';
import { Mailbox } from './Mailbox.ts';
import type { Prng } from './Prng.ts';
import type { SimEvent } from './SimEvent.ts';
import type { Simulation } from './Simulation.ts';
import type { StateRecord } from './state.ts';
import type { PartName, StepName, Steps } from './Steps.ts';
import type { SimTime } from './time.ts';
import type { TraceInfo } from './Trace.ts';

/** Handlers by name. */
export type Handlers = Readonly<Record<string, Handler>>;

/**
 * A piece of an actor with state and handlers of its own (a client, an informer, a work queue, a
 * controller). Its handlers are registered in the actor's table as `<part>.<handler>`,
 * and declared in `Steps`.
 */
export interface Part {
  /** The part's whole state. See `StateRecord` for the allowed values. */
  readonly state: StateRecord;
  readonly handlers: Handlers;
  /** Its initial state is valid in a running process, so a snapshot of an earlier version may lack it. */
  readonly mayBeAbsent?: boolean;
  /** Called in a running process that continues a snapshot without some parts, after their `onStart`. */
  onUpgrade?(): void;
  /** Rebuilds derived indexes after the state was loaded. */
  rebuild?(): void;
  /** Called when the process starts or restarts, with fresh state. Arm timers here. */
  onStart?(): void;
  /** Called when the process stops. The kernel closes sockets on `kill` and `term`, not `power`. */
  onStop?(how: StopKind): void;
}

/** How a process ends: SIGTERM, SIGKILL, or its machine loses power. */
export type StopKind = 'term' | 'kill' | 'power';

/** Options of a message. */
export interface SendOptions<B extends StepName = StepName> {
  /** Delay before it is sent, in µs of virtual time. */
  readonly delayUs?: number;
  /** Handler of the sender that is called, with the same data, when no process listens there. */
  readonly bounce?: B;
  /** Its connection; absent when the two processes have only one. */
  readonly stream?: Stream;
  /** Its description for the trace and the page; not traced when absent. */
  readonly trace?: TraceInfo;
}

/**
 * A process of the cluster: steps on virtual time, messages over Links, state as plain data.
 * Subclasses construct their parts, then everything is wired: nothing else holds state.
 */
export abstract class Actor {
  /** Dense index among the cluster's processes. */
  readonly id: number;
  /** Unique, `<machine>/<binary>`: `cp-1/etcd`, `worker-2/kubelet`. */
  readonly name: string;
  /** The machine it runs on. */
  readonly machine: string;
  readonly sim: Simulation;
  readonly mailbox: Mailbox;
  /** Root of the command that ended it or cut it off; 0 for none. Used only by the trace. */
  blame = 0;
  readonly parts = new Map<string, Part>();
  /** The parts' names, in the order in which they were added. */
  readonly partNames: readonly string[] = [];

  constructor(sim: Simulation, machine: string, binary: string) {
    this.sim = sim;
    this.machine = machine;
    this.name = `${machine}/${binary}`;
    this.id = sim.actors.length;
    this.mailbox = new Mailbox(this.id, machine, binary, (what) => this.#handlerNamed(what));
    sim.register(this);
  }

  /** The name of its binary. */
  get program(): string {
    return this.name.slice(this.machine.length + 1);
  }

  /** Whether the process is running. */
  get up(): boolean {
    return this.mailbox.up;
  }

  /** How many times the process was started. */
  get incarnation(): number {
    return this.mailbox.incarnation;
  }

  /** Adds a part; its handlers are reachable as `<name>.<handler>`. */
  addPart<P extends Part>(name: string, part: P): P {
    this.parts.set(name, part);
    (this.partNames as string[]).push(name);
    return part;
  }

  /** Adds a part whose name is chosen at run time. Returns the name, to name its steps with. */
  addNamedPart<Kind extends string>(name: string, part: Part): PartName<Kind> {
    this.addPart(name, part);
    return name as PartName<Kind>;
  }

  get now(): SimTime {
    return this.sim.now;
  }

  get prng(): Prng {
    return this.sim.prng;
  }

  /** Queues a step of this actor after a delay in µs. `what` is `<part>.<handler>`. */
  after<K extends StepName>(delayUs: number, what: K, data: Steps[K]): void {
    const { sim } = this;
    sim.schedule(this, sim.now + delayUs, what, data);
  }

  /** Queues a step of this actor at a time. */
  at<K extends StepName>(at: SimTime, what: K, data: Steps[K]): void {
    const { sim } = this;
    sim.schedule(this, at < sim.now ? sim.now : at, what, data);
  }

  /** Queues a copy of another entry at a time. `data` must be a copy of that entry's data. */
  copyStep(at: SimTime, { what }: SimEvent, data: unknown): void {
    this.at(at, what as StepName, data as never);
  }

  /** Sends a message over the Link between the two machines; returns the entry's sequence. */
  send<K extends StepName, B extends StepName = K>(
    to: Actor,
    what: K,
    data: Steps[K],
    options?: SendOptions<[Steps[K]] extends [Steps[B]] ? B : never>,
  ): number {
    return this.sim.send(this.mailbox, to.mailbox, { what, data }, options);
  }

  /** Calls a handler of this actor at once, within the present step. */
  call<K extends StepName>(what: K, data: Steps[K], e: SimEvent): void {
    this.mailbox.call(what, data, e);
  }

  #handlerNamed(what: string): Handler {
    const dot = what.lastIndexOf('.');
    const handlers = this.parts.get(what.slice(0, dot))?.handlers ?? {};
    const name = what.slice(dot + 1);
    if (!Object.hasOwn(handlers, name)) throw new Error(`${this.name} has no handler ${what}`);
    return handlers[name]!;
  }
}
