import type { Actor } from '../../sim/Actor.ts';
import type { StepName, Steps } from '../../sim/Steps.ts';
import type { TraceKind } from '../../sim/Trace.ts';
import { offerToCaptures } from '../capture/capturing.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import type { Fabric } from '../path/Fabric.ts';
import { OUTSIDE } from '../path/Fabric.ts';
import type { Flight, RecordedFlight } from '../path/Flight.ts';
import type { HopCosts } from '../path/Route.ts';
import type { Flag } from '../path/stateAfter.ts';
import type { Origin, SocketOptions } from '../path/Walker.ts';
import { Walker } from '../path/Walker.ts';
import { sizeInMemory } from '../../sim/sizeInMemory.ts';
import type { HttpArrived, Returned } from './messages.ts';
import { DeferredInfo } from '../../sim/Trace.ts';
import { kernelName } from '../kernel/kernelName.ts';
import type { CompactFlight } from '../path/CompactFlight.ts';

/** A packet to be sent. */
export interface Outgoing extends Pick<RecordedFlight, 'search'>, SocketOptions {
  readonly origin: Origin;
  readonly packet: Tuple;
  readonly flag: Flag;
  readonly costs: HopCosts;
  /**
   * Label in the trace and on the page: `SYN`, `SYN-ACK`, `GET`,
   * `A? web.default.svc.cluster.local`.
   */
  readonly verb: string;
}

/** Returns the size of the parts of a message that can be large. */
function contentBytes({
  path = '',
  body = '',
  headers,
  response,
  answer,
}: Partial<HttpArrived & Returned>): number {
  const sent = path.length + body.length + sizeInMemory(headers) + sizeInMemory(answer?.answers);
  return response ? sent + response.body.length + sizeInMemory(response.headers) : sent;
}

/** The trace row of a packet. Under load, few are ever read, so it keeps as little as it can. */
class PacketInfo extends DeferredInfo {
  readonly bytes: number;
  readonly #model: CompactFlight;
  readonly #sport: number;
  readonly #dport: number;
  readonly #us: number;
  readonly #costs: HopCosts;
  readonly #payload: unknown;
  readonly #search: Outgoing['search'];

  constructor(
    flight: CompactFlight,
    costs: HopCosts,
    payload?: unknown,
    search?: Outgoing['search'],
  ) {
    super();
    this.#model = flight.model();
    this.#sport = flight.sent.sport;
    this.#dport = flight.sent.dport;
    this.#us = flight.us;
    this.#costs = costs;
    this.#payload = payload;
    this.bytes = payload ? contentBytes(payload) : 0;
    this.#search = search;
  }

  read(): { readonly object: string; readonly body: RecordedFlight } {
    const ports = { sport: this.#sport, dport: this.#dport };
    const { sent, hops, us, end, packet, atBridge } = this.#model.repeated(
      ports,
      this.#us,
      this.#costs,
    );
    const { protocol, src, sport, dst, dport } = sent;
    return {
      object: `${protocol} ${src}:${sport} > ${dst}:${dport}`,
      body: { hops, us, end, packet, atBridge, payload: this.#payload, search: this.#search },
    };
  }
}

/**
 * Sends a kernel's packets. Each path is computed at once from the kernels' current state; the
 * packet arrives as a queue entry after its latency.
 */
export class Sender {
  readonly #actor: Actor;
  readonly #fabric: Fabric;

  constructor(actor: Actor, fabric: Fabric) {
    this.#actor = actor;
    this.#fabric = fabric;
  }

  get fabric(): Fabric {
    return this.#fabric;
  }

  /** Returns the kernel of a machine. */
  kernelOf(machine: string): Actor | undefined {
    return this.#actor.sim.find(kernelName(machine));
  }

  /** Sends a packet. On delivery, calls the receiving kernel's `what` with `arrived(flight)`. */
  send<K extends StepName>(o: Outgoing, what: K, arrived: (f: Flight) => Steps[K]): Flight {
    const { sim } = this.#actor;
    const walker = new Walker(this.#fabric, sim.prng, sim.now, o.costs);
    const flight = walker.fly(o.origin, o.packet, o.flag, o);
    const { us, end } = flight;
    const machine = end.end === 'outside' ? OUTSIDE : end.machine;
    const to = this.kernelOf(machine) ?? this.#actor;
    const got = end.end === 'pod' || end.end === 'host' || end.end === 'outside';
    const at = sim.now + us;
    const payload = arrived(flight);
    const seq = got ? sim.schedule(to, at, what, payload).seq : sim.current.seq;
    const kind: TraceKind =
      got || end.end === 'rejected' || end.end === 'noBackend' ? 'packet' : 'lost';
    const { cause, root } = sim;
    const body =
      root === 0
        ? new PacketInfo(flight, o.costs)
        : new PacketInfo(flight, o.costs, payload, o.search);
    const info = { kind, verb: o.verb, object: '', body };
    sim.trace.add({ seq, cause, root, from: this.#actor.id, to: to.id }, sim.now, at, info);
    if (walker.isWatched)
      offerToCaptures(this.#fabric, flight, { ...(payload as object), ...o }, sim.now);
    return flight;
  }
}
