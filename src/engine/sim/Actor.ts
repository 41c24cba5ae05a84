import type { Stream } from './Connections.ts';
import type { Prng } from './Prng.ts';
import type { SimEvent } from './SimEvent.ts';
import type { Simulation } from './Simulation.ts';
import type { StateRecord } from './state.ts';
import type { SimTime } from './time.ts';
import type { TraceInfo } from './Trace.ts';

/** A step of a component. `data` is the entry's plain data; its shape depends on the handler. */
export type Handler = (data: never, e: SimEvent) => void;

/** Handlers by name. */
export type Handlers = Readonly<Record<string, Handler>>;

/**
 * A piece of an actor with state and handlers of its own (a client, an informer, a work queue, a
 * controller). Its handlers are registered in the actor's table as `<part>.<handler>`.
 */
export interface Part {
  /** The part's whole state. See `StateRecord` for the allowed values. */
  readonly state: StateRecord;
  readonly handlers: Handlers;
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
export interface SendOptions {
  /** Delay before it is sent, in µs of virtual time. */
  readonly delayUs?: number;
  /** Handler of the sender that is called, with the same data, when no process listens there. */
  readonly bounce?: string;
  /** Its connection; absent when the two processes have only one. */
  readonly stream?: Stream;
  /** Its description for the trace and the page; not traced when absent. */
  readonly trace?: TraceInfo;
}

/** For each binary, the index that a handler's name has in the tables of all its processes. */
const handlerIndexes = new Map<string, Map<string, number>>();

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
  /** Whether the process is running. */
  up = false;
  /** How many times the process was started. */
  incarnation = 0;
  /** Root of the command that ended it or cut it off; 0 for none. Used only by the trace. */
  blame = 0;
  readonly parts = new Map<string, Part>();
  /** The parts' names, in the order in which they were added. */
  readonly partNames: readonly string[] = [];
  readonly #indexes: Map<string, number>;
  /** The handlers that have been called so far. */
  readonly #table: (Handler | undefined)[] = [];

  constructor(sim: Simulation, machine: string, binary: string) {
    this.sim = sim;
    this.machine = machine;
    this.name = `${machine}/${binary}`;
    this.id = sim.register(this);
    this.#indexes = handlerIndexes.get(binary) ?? new Map<string, number>();
    handlerIndexes.set(binary, this.#indexes);
  }

  /** Adds a part; its handlers are reachable as `<name>.<handler>`. */
  addPart<P extends Part>(name: string, part: P): P {
    this.parts.set(name, part);
    (this.partNames as string[]).push(name);
    return part;
  }

  get now(): SimTime {
    return this.sim.now;
  }

  get prng(): Prng {
    return this.sim.prng;
  }

  /** Queues a step of this actor after a delay in µs. `what` is `<part>.<handler>`. */
  after(delayUs: number, what: string, data: unknown): void {
    this.sim.schedule(this, this.sim.now + delayUs, what, data);
  }

  /** Queues a step of this actor at a time. */
  at(at: SimTime, what: string, data: unknown): void {
    this.sim.schedule(this, at < this.sim.now ? this.sim.now : at, what, data);
  }

  /** Sends a message over the Link between the two machines; returns the entry's sequence. */
  send(to: Actor, what: string, data: unknown, options?: SendOptions): number {
    return this.sim.send(this, to, { what, data }, options);
  }

  /** Calls a handler of this actor at once, within the present step. */
  call(what: string, data: unknown, e: SimEvent): void {
    const index = this.#indexes.get(what);
    const h = (index === undefined ? undefined : this.#table[index]) ?? this.#resolve(what);
    (h as (data: unknown, e: SimEvent) => void)(data, e);
  }

  #resolve(what: string): Handler {
    const dot = what.lastIndexOf('.');
    const handlers = this.parts.get(what.slice(0, dot))?.handlers ?? {};
    const name = what.slice(dot + 1);
    if (!Object.hasOwn(handlers, name)) throw new Error(`${this.name} has no handler ${what}`);
    const index = this.#indexes.get(what) ?? this.#indexes.size;
    this.#indexes.set(what, index);
    return (this.#table[index] = handlers[name]!);
  }
}
