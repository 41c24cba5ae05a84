import type { Tuple } from '../kernel/Conntrack.ts';
import { withDestination } from '../kernel/Conntrack.ts';
import type { End, Flight, Hop } from './Flight.ts';
import type { HopCosts, Route } from './Route.ts';
import { timeOf } from './Route.ts';

const NONE: readonly Tuple[] = [];

/** What distinguishes a flight from others on its route. */
interface Details extends Pick<Flight, 'us' | 'end' | 'atBridge'> {
  readonly costs: HopCosts;
  /** The addresses that the packet had, in order. */
  readonly tuples: readonly Tuple[];
}

/** The ports with which a packet was sent. */
type Ports = Pick<Tuple, 'sport' | 'dport'>;

/** Derived: a recent flight of each route. */
const models = new WeakMap<Route, CompactFlight>();

function isSameEnd(a: End, b: End): boolean {
  if (a.end === 'outside' || b.end === 'outside') return a.end === b.end;
  if (a.end !== b.end || a.machine !== b.machine) return false;
  return a.end !== 'pod' || b.end !== 'pod' || a.uid === b.uid;
}

/** A flight that builds its hops when they are read, because those of most packets never are. */
export class CompactFlight implements Flight {
  readonly us: number;
  readonly end: End;
  readonly packet: Tuple;
  readonly atBridge: Tuple | undefined;
  readonly #route: Route;
  readonly #costs: Details['costs'];
  /** Most packets are translated once at most, and need no list of their own. */
  readonly #first: Tuple;
  readonly #between: readonly Tuple[];

  constructor(route: Route, { us, end, atBridge, costs, tuples }: Details) {
    this.us = us;
    this.end = end;
    this.packet = tuples[tuples.length - 1]!;
    this.atBridge = atBridge;
    this.#route = route;
    this.#costs = costs;
    this.#first = tuples[0]!;
    this.#between = tuples.length > 2 ? tuples.slice(1, -1) : NONE;
  }

  /** The addresses with which the packet was sent. */
  get sent(): Tuple {
    return this.#first;
  }

  /** Returns an earlier flight from which `repeated` can rebuild this one, or else this one. */
  model(): CompactFlight {
    const model = models.get(this.#route);
    if (model && model.#canRebuild(this)) return model;
    models.set(this.#route, this);
    return this;
  }

  /** Returns the same flight on a connection with other ports and costs. */
  repeated(ports: Ports, us: number, costs: Details['costs']): CompactFlight {
    const moved = (t: Tuple): Tuple => ({
      ...t,
      sport: this.#portFor(t.sport, ports),
      dport: this.#portFor(t.dport, ports),
    });
    const tuples = [this.#first, ...this.#between, this.packet].map(moved);
    const atBridge = this.atBridge && moved(this.atBridge);
    return new CompactFlight(this.#route, { us, end: this.end, atBridge, costs, tuples });
  }

  #portFor(own: number, { sport, dport }: Ports): number {
    return own === this.#first.sport ? sport : own === this.#first.dport ? dport : own;
  }

  #canRebuild(other: CompactFlight): boolean {
    const ports = other.#first;
    return (
      this.#between === other.#between &&
      isSameEnd(this.end, other.end) &&
      this.#becomes(this.#first, ports, ports) &&
      this.#becomes(this.packet, other.packet, ports) &&
      this.#becomes(this.atBridge, other.atBridge, ports)
    );
  }

  #becomes(own: Tuple | undefined, other: Tuple | undefined, ports: Ports): boolean {
    if (!own || !other) return own === other;
    return (
      own.src === other.src &&
      own.dst === other.dst &&
      own.protocol === other.protocol &&
      this.#portFor(own.sport, ports) === other.sport &&
      this.#portFor(own.dport, ports) === other.dport
    );
  }

  get hops(): readonly Hop[] {
    const tuples = [this.#first, ...this.#between, this.packet];
    let at = 0;
    return this.#route.hops.map((shared): Hop => {
      const { walked, rules, machine, place, what, ttl, outer, to, asked } = shared;
      const costUs = timeOf(shared.work, this.#costs);
      const own = tuples[shared.packet]!;
      const packet = to ? withDestination(own, to) : own;
      const hop = { walked, rules, machine, place, what, packet, costUs, at, ttl };
      at += costUs;
      if (asked) return { ...hop, asked };
      return outer === undefined ? hop : { ...hop, outer: tuples[outer]! };
    });
  }
}
