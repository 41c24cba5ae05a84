import type { Stream, Unacked } from './Connections.ts';
import { TCP } from './Connections.ts';
import type { EventQueue } from './EventQueue.ts';
import type { Mailbox } from './Mailbox.ts';
import type { Network } from './Network.ts';
import type { Prng } from './Prng.ts';
import type { SimEvent } from './SimEvent.ts';
import { NOTHING } from './SimEvent.ts';
import type { SimTime } from './time.ts';
import type { Trace, TraceInfo } from './Trace.ts';

/** Receiver of a retransmission timeout: the network itself. */
export const RETRY = -1;

/** Returns a connection's name. */
function keyOf(from: Mailbox, to: Mailbox, stream: Stream): string {
  return `${from.id}>${to.id}${stream.name}`;
}

/** The parts of the simulation that a carrier uses. */
interface Surroundings {
  readonly now: SimTime;
  readonly queue: EventQueue;
  readonly network: Network;
  readonly trace: Trace;
  readonly prng: Prng;
  readonly actors: readonly { readonly machine: string }[];
}

/** Changes the private counters of the simulation. */
interface Counters {
  nextSeq(): number;
  addCaused(entries: number): void;
}

/** Carries messages over disturbed Links, and retransmits those that are lost. */
export class LossyCarrier {
  readonly #sim: Surroundings;
  readonly #counters: Counters;

  constructor(sim: Surroundings, counters: Counters) {
    this.#sim = sim;
    this.#counters = counters;
  }

  /** Closes the connection between two processes and drops its undelivered messages. */
  hangUp(a: Mailbox, b: Mailbox): void {
    for (const key of [keyOf(a, b, TCP), keyOf(b, a, TCP)]) {
      this.#drop(this.#sim.network.connections.close(key));
    }
  }

  /**
   * Sends a message while some Links are not perfect, or were not until just now. `e.at` is when it
   * leaves.
   */
  carry(
    e: SimEvent,
    from: Mailbox,
    to: Mailbox,
    o?: { stream?: Stream; trace?: TraceInfo },
  ): number {
    const { connections } = this.#sim.network;
    connections.settle(this.#sim.now, this.#sim.network.links.size === 0);
    const stream = o?.stream ?? TCP;
    const key = keyOf(from, to, stream);
    const machines = `${from.machine}>${to.machine}`;
    const link = this.#sim.network.link(from.machine, to.machine);
    const arrival = connections.arrival({ key, machines, link }, e.at, this.#sim.prng);
    if (arrival >= 0) {
      if (e.root !== 0) this.#counters.addCaused(1);
      this.#sim.queue.push({ ...e, at: arrival });
      if (o?.trace) this.#sim.trace.add(e, e.at, arrival, o.trace);
      return e.seq;
    }
    if (o?.trace) this.#sim.trace.add(e, e.at, e.at, { ...o.trace, kind: 'lost' });
    if (connections.broken(key)) return e.seq;
    if (e.root !== 0) this.#counters.addCaused(1);
    if (connections.keep(key, stream, { event: e, info: o?.trace })) this.#armRetry(key);
    return e.seq;
  }

  #armRetry(key: string): void {
    const { connections } = this.#sim.network;
    const seq = this.#counters.nextSeq();
    const at = this.#sim.now + connections.pause(key, this.#sim.now);
    this.#sim.queue.push({ ...NOTHING, at, seq, to: RETRY, what: key });
    connections.armed(key, seq);
  }

  /** Handles a retransmission timeout of a connection. */
  retry(key: string, timer: number): void {
    const { connections } = this.#sim.network;
    if (connections.timer(key) !== timer) return;
    const { event } = connections.first(key)!;
    const from = this.#sim.actors[event.from]!.machine;
    const to = this.#sim.actors[event.to]!.machine;
    const link = this.#sim.network.link(from, to);
    const arrival = connections.retry(
      { key, machines: `${from}>${to}`, link },
      this.#sim.now,
      this.#sim.prng,
    );
    if (arrival >= 0) for (const u of connections.take(key)) this.#deliver(u, arrival);
    else if (connections.broken(key)) this.#drop(connections.take(key));
    else this.#armRetry(key);
  }

  #deliver({ event: e, info }: Unacked, at: SimTime): void {
    this.#sim.queue.push({ ...e, at });
    if (info) this.#sim.trace.add(e, this.#sim.now, at, info);
  }

  #drop(unacked: readonly Unacked[]): void {
    for (const u of unacked) if (u.event.root !== 0) this.#counters.addCaused(-1);
  }

  /** Drops the unsent messages of a process whose machine lost power. */
  forgetUnsent(actor: Mailbox): void {
    const { connections } = this.#sim.network;
    for (const key of connections.from(actor.id)) this.#drop(connections.close(key));
  }
}
