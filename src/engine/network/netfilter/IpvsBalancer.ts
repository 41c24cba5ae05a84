import { memoize } from '../../sim/memoize.ts';
import { PMap } from '../../sim/PMap.ts';
import { NO_LOAD, realServerKey } from '../rules/ipvs/IpvsKernel.ts';
import type { Load, LoadOf, RealServer, VirtualServer } from '../rules/ipvs/IpvsKernel.ts';
import { hostPort } from '../rules/model/ipFamily.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { addressHash, maglevBucket, maglevTable } from './ipvsHash.ts';
import type { Counted, IpvsCounters } from './IpvsCounters.ts';
import { withCounted } from './IpvsCounters.ts';

const TABLE_BITS = 8;
const TABLE_SIZE = 1 << TABLE_BITS;

/** Weight of an active connection relative to an inactive one. Models: ip_vs_dest_conn_overhead */
const ACTIVE_WEIGHT = 256;

/** Returns the keys of a real server's virtual server and of itself. */
const countedAt = memoize((real) => [real.slice(0, real.indexOf('/')), real]);

/** State of the schedulers. */
export interface BalancerState {
  /** Address of the real server that was chosen last, by virtual server. */
  readonly last: PMap<string, string>;
  /** By the key of each virtual and each real server. */
  readonly totals: PMap<string, IpvsCounters>;
}

/**
 * IPVS schedulers, one for all virtual servers of a node. New real servers come first in a
 * kernel's list. Reduced: lblc and lblcr are not modelled (they suit caches, and kube-proxy gives
 * every address its own server).
 * Models: linux/net/netfilter/ipvs/ip_vs_{rr,wrr,lc,wlc,sed,nq,sh,dh,mh}.c
 */
export class IpvsBalancer {
  readonly state: BalancerState;
  readonly #loadOf: LoadOf;

  constructor(loadOf = NO_LOAD, state: BalancerState = { last: new PMap(), totals: new PMap() }) {
    this.#loadOf = loadOf;
    this.state = state;
  }

  /** Returns a real server for a new connection; undefined when it is refused. */
  pick(key: string, server: VirtualServer, p: Tuple): RealServer | undefined {
    const all = [...server.realServers].reverse();
    const ready = all.filter((r) => r.weight > 0);
    if (ready.length === 0) return undefined;
    switch (server.spec.scheduler) {
      case 'lc':
        return this.#least(key, ready, (l) => l.active * ACTIVE_WEIGHT + l.inactive);
      case 'wlc':
        return this.#least(
          key,
          ready,
          (l, r) => (l.active * ACTIVE_WEIGHT + l.inactive) / r.weight,
        );
      case 'sed':
        return this.#least(key, ready, (l, r) => (l.active + 1) / r.weight);
      case 'nq':
        return (
          ready.find((r) => this.#load(key, r).active === 0) ??
          this.#least(key, ready, (l, r) => (l.active + 1) / r.weight)
        );
      case 'sh':
        return unlessDraining(byTable(all, addressHash(p.src, 0, TABLE_BITS)));
      case 'dh':
        return unlessDraining(byTable(all, addressHash(p.dst, 0, TABLE_BITS)));
      case 'mh':
        return unlessDraining(
          all[maglevTable(all)[maglevBucket(p.src, server.spec.sourceHash ? p.sport : 0)]!]!,
        );
      default:
        return this.#next(key, all);
    }
  }

  /** Counts for a real server, given by its `realServerKey`, and for its virtual server. */
  count(real: string, what: Counted, now: number): void {
    const { totals } = this.state;
    for (const at of countedAt(real)) totals.set(at, withCounted(totals.get(at), what, now));
  }

  /** Forgets the totals of all other servers. */
  retain(servers: Readonly<Record<string, VirtualServer>>): void {
    const { totals } = this.state;
    for (const at of totals.keys()) {
      const key = at.split('/')[0]!;
      const exists =
        servers[at] ?? servers[key]?.realServers.some((r) => realServerKey(key, r) === at);
      if (!exists) totals.delete(at);
    }
  }

  #load(key: string, r: RealServer): Load {
    return this.#loadOf(realServerKey(key, r));
  }

  /** Returns the first of those with the least cost. */
  #least(
    key: string,
    ready: readonly RealServer[],
    cost: (l: Load, r: RealServer) => number,
  ): RealServer {
    const costs = ready.map((r) => cost(this.#load(key, r), r));
    return ready[costs.indexOf(Math.min(...costs))]!;
  }

  /** Round robin; wrr is the same, because all weights are 1. */
  #next(key: string, all: readonly RealServer[]): RealServer {
    const last = this.state.last.get(key);
    let at = all.findIndex((r) => hostPort(r.address, r.port) === last);
    do at = (at + 1) % all.length;
    while (all[at]!.weight === 0);
    const chosen = all[at]!;
    this.state.last.set(key, hostPort(chosen.address, chosen.port));
    return chosen;
  }
}

/** A server of weight 0 keeps its place in a hash table, and kube-proxy sets no fallback flag. */
function unlessDraining(real: RealServer): RealServer | undefined {
  return real.weight > 0 ? real : undefined;
}

/** The kernel's table of buckets is filled with the servers in turn. */
function byTable(all: readonly RealServer[], bucket: number): RealServer {
  return all[(bucket % TABLE_SIZE) % all.length]!;
}
