import { memoize } from '../../sim/memoize.ts';
import type { Hop } from './Flight.ts';

/** The hop costs of one connection in µs, drawn once per connection. */
export interface HopCosts {
  /** From a Pod to its node or back. */
  readonly vethUs: number;
  /** A new connection's entry and translation. */
  readonly natUs: number;
  /** Cost of evaluating one rule. */
  readonly ruleUs: number;
}

/** What the time of a hop consists of. The costs of the first three are drawn for each connection. */
export type HopWork = readonly [veths: number, rules: number, nats: number, us: number];

/** A hop without its times and addresses, which differ between connections. */
export interface RouteHop extends Omit<Hop, 'at' | 'costUs' | 'packet' | 'outer'> {
  readonly work: HopWork;
  /** Positions in the flight's list of tuples. */
  readonly packet: number;
  readonly outer?: number | undefined;
  /** Replaces the destination of `packet`. */
  readonly to?: { readonly ip: string; readonly port: number } | undefined;
}

/** What happens next to a packet. After the same route, equal stages have equal hops. */
export interface Stage {
  readonly machine: string;
  readonly name: string;
  readonly detail: string | number;
  readonly ttl: number;
  /** Positions in the flight's list of tuples. */
  readonly before: number;
  readonly after: number;
}

/** Number of continuations without a cause that a route remembers. */
const BRANCHES_MAX = 16;

/** Returns the µs of the work that begins at an index. */
export function timeOf(work: readonly number[], costs: HopCosts, i = 0): number {
  const drawn = work[i]! * costs.vethUs + work[i + 1]! * costs.ruleUs + work[i + 2]! * costs.natUs;
  return drawn + work[i + 3]!;
}

function isSameStage(a: Stage, b: Stage): boolean {
  return (
    a.name === b.name &&
    a.detail === b.detail &&
    a.machine === b.machine &&
    a.ttl === b.ttl &&
    a.before === b.before &&
    a.after === b.after
  );
}

/**
 * An immutable list of hops, shared by the packets that take the same path. The trace keeps tens of
 * thousands of packets, and a copy for each would make garbage collection the main cost of a request.
 */
export class Route {
  /** Returns the empty route of a machine's packets. */
  static readonly from = memoize((_machine) => new Route([]));
  readonly hops: readonly RouteHop[];
  readonly #stage: Stage | undefined;
  /** The work of the hops in one list, which is faster to add up. */
  readonly #work: number[] = [];
  #branches: Route[] | undefined;
  #byCause: WeakMap<object, Route> | undefined;

  private constructor(hops: readonly RouteHop[], stage?: Stage) {
    this.hops = hops;
    this.#stage = stage;
    for (const { work } of hops) if (work.some(Boolean)) this.#work.push(...work);
  }

  /** Returns the time from the first hop to the end of the last. */
  us(costs: HopCosts): number {
    let us = 0;
    for (let i = 0; i < this.#work.length; i += 4) us += timeOf(this.#work, costs, i);
    return Math.round(us);
  }

  /** Returns the known route that is one stage longer. `cause` is an object on which its hops depend too. */
  find(stage: Stage, cause?: object): Route | undefined {
    if (!cause) return this.#branches?.find((route) => isSameStage(route.#stage!, stage));
    const route = this.#byCause?.get(cause);
    return route && isSameStage(route.#stage!, stage) ? route : undefined;
  }

  /** Returns a longer route, which `find` then knows. The caller may reuse `stage`. */
  extend(stage: Stage, hops: readonly RouteHop[], cause?: object): Route {
    const route = new Route(this.hops.concat(hops), { ...stage });
    if (cause) (this.#byCause ??= new WeakMap()).set(cause, route);
    else if ((this.#branches ??= []).push(route) > BRANCHES_MAX) this.#branches.shift();
    return route;
  }
}
