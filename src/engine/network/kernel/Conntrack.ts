import type { Transport } from '../netfilter/Netfilter.ts';
import { PMap } from '../../sim/PMap.ts';
import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';

/** Two ends of a connection, as one direction's packets carry them. */
export interface Tuple {
  readonly protocol: Transport;
  readonly src: string;
  readonly sport: number;
  readonly dst: string;
  readonly dport: number;
}

/**
 * The state of a TCP connection or UDP flow. ASSURED means answered and still in use two seconds
 * after its start. The handshake's last packet is not simulated: a connection is ESTABLISHED with
 * the SYN-ACK.
 */
export type ConnState =
  | 'SYN_SENT'
  | 'ESTABLISHED'
  | 'TIME_WAIT'
  | 'CLOSE'
  | 'UNREPLIED'
  | 'REPLIED'
  | 'ASSURED';

/** A tracked connection: its original tuple and its reply tuple. */
export interface Connection {
  readonly original: Tuple;
  readonly reply: Tuple;
  readonly state: ConnState;
  readonly since: SimTime;
  readonly expires: SimTime;
}

/** Timeouts in force. Models: linux nf_conntrack_proto_tcp.c, _udp.c; kube-proxy sets established to 24 h */
const TIMEOUT_US: Readonly<Record<ConnState, number>> = {
  SYN_SENT: 120 * SECOND,
  ESTABLISHED: 24 * 3600 * SECOND,
  TIME_WAIT: 120 * SECOND,
  CLOSE: 10 * SECOND,
  UNREPLIED: 30 * SECOND,
  REPLIED: 30 * SECOND,
  ASSURED: 120 * SECOND,
};

/** nf_conntrack_max of a node with more than 4 GiB of memory, until kube-proxy sets its own. */
const ENTRIES_MAX = 262_144;

/** Expired entries are not purged below this table size. */
const PURGE_MIN = 256;

/** Returns a tuple as a key. */
export function tupleKey(t: Tuple): string {
  return `${t.protocol} ${t.src}:${t.sport}>${t.dst}:${t.dport}`;
}

/** Returns the tuple of the other direction. */
export function reversed(t: Tuple): Tuple {
  return { protocol: t.protocol, src: t.dst, sport: t.dport, dst: t.src, dport: t.sport };
}

/** A connection that a packet belongs to, and in which direction it goes. */
export interface Tracked {
  readonly connection: Connection;
  readonly reply: boolean;
}

/** State of a connection table, part of a kernel's. */
export interface ConntrackState {
  readonly connections: PMap<string, Connection>;
  purgeAt: number;
  /** nf_conntrack_max: entries that the table holds at most. */
  conntrackMax: number;
  /** New connections whose packets were dropped because it was full. */
  conntrackFull: number;
}

/**
 * The connections that a node's kernel tracks: NAT is decided for the first packet and then holds
 * for all, in both directions. Expired entries are removed when the table grows.
 * Models: linux/net/netfilter nf_conntrack_core.c, nf_nat_core.c
 */
export class Conntrack {
  readonly #state: ConntrackState;
  /** Derived: key of the original direction by that of the replies. */
  #replies = new Map<string, string>();

  constructor(state: ConntrackState) {
    this.#state = state;
  }

  rebuild(): void {
    this.#replies = new Map();
    this.#state.connections.forEach((c, key) => this.#replies.set(tupleKey(c.reply), key));
  }

  clear(): void {
    this.#state.connections.clear();
    this.#state.purgeAt = PURGE_MIN;
    this.#state.conntrackMax = ENTRIES_MAX;
    this.#state.conntrackFull = 0;
    this.#replies.clear();
  }

  /** Returns a packet's connection, or undefined for a new one. */
  find(t: Tuple, now: SimTime): Tracked | undefined {
    const key = tupleKey(t);
    const own = this.#state.connections.get(key);
    if (own) return own.expires > now ? { connection: own, reply: false } : undefined;
    const original = this.#replies.get(key);
    const connection = original === undefined ? undefined : this.#state.connections.get(original);
    return connection && connection.expires > now ? { connection, reply: true } : undefined;
  }

  /**
   * Removes the entry of a closed connection when a SYN reopens it.
   * Models: linux nf_conntrack_proto_tcp.c nf_conntrack_tcp_packet
   */
  reopened({ connection: c, reply }: Tracked): boolean {
    if (reply || (c.state !== 'TIME_WAIT' && c.state !== 'CLOSE')) return false;
    this.#remove(tupleKey(c.original));
    return true;
  }

  /** Confirms a new connection; false when the table is full. */
  confirm(original: Tuple, reply: Tuple, now: SimTime): boolean {
    const { connections } = this.#state;
    const { purgeAt, conntrackMax } = this.#state;
    if (connections.size >= Math.min(purgeAt, conntrackMax)) this.#purge(now);
    if (connections.size >= conntrackMax) {
      this.#state.conntrackFull++;
      return false;
    }
    const state = isDatagram(original) ? 'UNREPLIED' : 'SYN_SENT';
    const key = tupleKey(original);
    const expires = now + TIMEOUT_US[state];
    connections.set(key, { original, reply, state, since: now, expires });
    this.#replies.set(tupleKey(reply), key);
    return true;
  }

  /** Updates a connection's state and expiry after a packet. */
  note(c: Connection, state: ConnState, now: SimTime): void {
    const key = tupleKey(c.original);
    const expires = now + TIMEOUT_US[state];
    if (this.#state.connections.has(key)) {
      this.#state.connections.set(key, { ...c, state, expires });
    }
  }

  /** Deletes connections, as `conntrack -D` does. Returns their number. */
  delete(stale: (c: Connection) => boolean): number {
    const keys: string[] = [];
    this.#state.connections.forEach((c, key) => {
      if (stale(c)) keys.push(key);
    });
    for (const key of keys) this.#remove(key);
    return keys.length;
  }

  /** Returns all unexpired connections in key order. */
  list(now: SimTime): readonly Connection[] {
    return this.#state.connections.values().filter((c) => c.expires > now);
  }

  #purge(now: SimTime): void {
    this.delete((c) => c.expires <= now);
    this.#state.purgeAt = Math.max(PURGE_MIN, this.#state.connections.size * 2);
  }

  #remove(key: string): void {
    const c = this.#state.connections.get(key);
    if (!c) return;
    this.#state.connections.delete(key);
    const reply = tupleKey(c.reply);
    if (this.#replies.get(reply) === key) this.#replies.delete(reply);
  }
}

/** Returns whether a packet's protocol has no handshake. */
export function isDatagram({ protocol }: Tuple): boolean {
  return protocol === 'udp' || protocol === 'icmp';
}
