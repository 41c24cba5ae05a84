import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';
import type { ConnectionRow, RowsState } from './ConnectionRows.ts';
import { ConnectionRows } from './ConnectionRows.ts';
import type { Connection, ConnState, Tuple } from './Conntrack.ts';
import { isDatagram, isSameTuple, TIMEOUT_US, tupleKey } from './Conntrack.ts';
import type { IpvsTimeouts } from './IpvsTimeouts.ts';
import { ipvsEnd } from './IpvsTimeouts.ts';
import { tupleHash, TupleIndex } from './TupleIndex.ts';

const TIMEOUT_MIN_US = Math.min(...Object.values(TIMEOUT_US));

/** nf_conntrack_max of a node with more than 4 GiB of memory, until kube-proxy sets its own. */
const ENTRIES_MAX = 262_144;

/** Expired entries are not purged below this table size. */
const PURGE_MIN = 256;

/** A connection that a packet belongs to, and in which direction it goes. */
export interface Tracked {
  readonly row: ConnectionRow;
  readonly reply: boolean;
}

/** State of a connection table, part of a kernel's. */
interface ConntrackState extends RowsState {
  purgeAt: number;
  /** nf_conntrack_max: entries that the table holds at most. */
  conntrackMax: number;
  /** New connections whose packets were dropped because it was full. */
  conntrackFull: number;
}

/** The kernel around a table. */
interface ConntrackOwner {
  /** Returns undefined while the kernel has no IPVS. Call `purge` before its result changes. */
  ipvsTimeouts?(): IpvsTimeouts | undefined;
  /** Returns what counts the entries of IPVS, if anything does. An update removes and adds one. */
  loads(): { count(c: Connection, change: 1 | -1): void } | undefined;
  onAdded(c: Connection): void;
}

interface Expiring {
  readonly number: number;
  readonly expires: SimTime;
}

/**
 * The connections that a node's kernel tracks: NAT is decided for the first packet and then holds
 * for all, in both directions. Expired entries are removed when the table grows. The table also
 * holds the entries of IPVS: such a row ends by its timeouts, and conntrack's entry ends with it.
 * Models: linux/net/netfilter nf_conntrack_core.c, nf_nat_core.c, ipvs/ip_vs_conn.c
 */
export class ConntrackTable {
  readonly #state: ConntrackState;
  readonly #rows: ConnectionRows;
  readonly #owner: ConntrackOwner;
  /** Derived at the first packet, because a seek loads many kernels that get none. */
  #index: TupleIndex | undefined;
  /** Derived: all rows that conntrack forgets before `until`, the earliest last. */
  #expiring: { readonly until: SimTime; readonly rows: Expiring[] } | undefined;

  constructor(state: ConntrackState, owner: ConntrackOwner) {
    this.#state = state;
    this.#rows = new ConnectionRows(state);
    this.#owner = owner;
  }

  /** The number of entries, including expired ones that have not been removed. */
  get size(): number {
    return this.#state.connectionCount;
  }

  rebuild(): void {
    this.#index = this.#expiring = undefined;
  }

  clear(): void {
    this.#rows.clear();
    this.#state.purgeAt = PURGE_MIN;
    this.#state.conntrackMax = ENTRIES_MAX;
    this.#state.conntrackFull = 0;
    this.rebuild();
  }

  /** Returns a packet's connection, or undefined for a new one. */
  find(t: Tuple, now: SimTime): Tracked | undefined {
    const found = this.#match(t, now);
    return found && this.#endOf(found.row) > now ? found : undefined;
  }

  /**
   * Removes the entry of a closed connection when a SYN reopens it.
   * Models: linux nf_conntrack_proto_tcp.c nf_conntrack_tcp_packet
   */
  reopened({ row, reply }: Tracked): boolean {
    if (reply || (row.state !== 'TIME_WAIT' && row.state !== 'CLOSE')) return false;
    this.#remove(row);
    return true;
  }

  /** Confirms a new connection; false when the table is full. */
  confirm(original: Tuple, reply: Tuple, now: SimTime, isVirtual = false): boolean {
    const { purgeAt, conntrackMax } = this.#state;
    if (this.size >= conntrackMax) this.#makeRoom(now);
    else if (this.size >= purgeAt) this.purge(now);
    if (this.size >= conntrackMax) {
      this.#state.conntrackFull++;
      return false;
    }
    const old = this.#match(original, now);
    if (old && !old.reply) this.#remove(old.row);
    const state = isDatagram(original) ? 'UNREPLIED' : 'SYN_SENT';
    const expires = now + TIMEOUT_US[state];
    const c = {
      original,
      reply,
      state,
      since: now,
      expires,
      isVirtual: isVirtual || undefined,
    } as const;
    if (isVirtual) this.#owner.loads()?.count(c, 1);
    const index = this.#currentIndex();
    addTo(index, original, reply, this.#rows.add(c));
    if (index.isFull) this.#index = undefined;
    this.#owner.onAdded(c);
    return true;
  }

  /** Updates a connection's state and expiry after a packet. */
  note({ row }: Tracked, state: ConnState, now: SimTime): void {
    const loads = row.isVirtual ? this.#owner.loads() : undefined;
    loads?.count(row.connection(), -1);
    this.#rows.update(row.number, state, now + TIMEOUT_US[state]);
    loads?.count(this.#rows.get(row.number)!.connection(), 1);
  }

  /** Deletes connections, as `conntrack -D` does. */
  delete(stale: (c: Connection) => boolean): void {
    this.#rows.forEach((row) => {
      if (stale(row.connection())) this.#remove(row);
    });
  }

  /** Removes the expired entries. */
  purge(now: SimTime): void {
    this.#rows.forEach((row) => {
      if (this.#endOf(row) <= now) this.#remove(row);
    });
    this.#expiring = undefined;
    this.#state.purgeAt = Math.max(PURGE_MIN, this.size * 2);
  }

  /** Returns the connections of conntrack in the order of their `tupleKey`. */
  list(now: SimTime): readonly Connection[] {
    return byTuple(this.#select((row) => this.#trackedUntil(row) > now));
  }

  /** Returns the connections of IPVS, oldest first. */
  virtual(now: SimTime): readonly Connection[] {
    return this.#select((row) => row.isVirtual && this.#endOf(row) > now);
  }

  #select(isWanted: (row: ConnectionRow) => boolean): readonly Connection[] {
    const all: Connection[] = [];
    this.#rows.forEach((row) => {
      if (isWanted(row)) all.push(row.connection());
    });
    return all;
  }

  /** Returns from when on packets no longer find a row. */
  #endOf(row: ConnectionRow): SimTime {
    const timeouts = row.isVirtual ? this.#owner.ipvsTimeouts?.() : undefined;
    return timeouts ? ipvsEnd(row, timeouts) : row.expires;
  }

  /** IPVS keeps a UDP flow for longer than conntrack does. */
  #trackedUntil(row: ConnectionRow): SimTime {
    return Math.min(row.expires, this.#endOf(row));
  }

  /** Returns the entry that began with a tuple, even if it has expired, or else the newest live one that it answers. */
  #match(t: Tuple, now: SimTime): Tracked | undefined {
    const index = this.#currentIndex();
    const hash = tupleHash(t);
    let answered: ConnectionRow | undefined;
    for (let place = index.next(hash); place >= 0; place = index.next(hash, place)) {
      const row = this.#rows.get(index.numberAt(place));
      if (!row) continue;
      if (isSameTuple(row.tuple(false), t)) return { row, reply: false };
      const isNewer = row.number > (answered?.number ?? -1);
      if (isNewer && this.#endOf(row) > now && isSameTuple(row.tuple(true), t)) answered = row;
    }
    return answered && { row: answered, reply: true };
  }

  #currentIndex(): TupleIndex {
    if (this.#index) return this.#index;
    const index = new TupleIndex(this.size);
    this.#rows.forEach((row) => addTo(index, row.tuple(false), row.tuple(true), row.number));
    return (this.#index = index);
  }

  /**
   * A full table is purged for each new connection, so one pass also lists the rows that expire
   * next. Flows that only IPVS remembers go too, because they do not count against the limit.
   */
  #makeRoom(now: SimTime): void {
    if (!this.#expiring || this.#expiring.until <= now) {
      const { tcp = Infinity, udp = Infinity } = this.#owner.ipvsTimeouts?.() ?? {};
      const until = now + Math.min(TIMEOUT_MIN_US, tcp * SECOND, udp * SECOND);
      const rows: Expiring[] = [];
      this.#rows.forEach((row) => {
        const expires = this.#trackedUntil(row);
        if (expires <= now) this.#remove(row);
        else if (expires < until) rows.push({ number: row.number, expires });
      });
      this.#expiring = { until, rows: rows.sort((a, b) => b.expires - a.expires) };
    }
    const { rows } = this.#expiring;
    while ((rows.at(-1)?.expires ?? Infinity) <= now) {
      const row = this.#rows.get(rows.pop()!.number);
      if (row && this.#trackedUntil(row) <= now) this.#remove(row);
    }
    this.#state.purgeAt = Math.max(PURGE_MIN, this.size * 2);
  }

  #remove(row: ConnectionRow): void {
    if (row.isVirtual) this.#owner.loads()?.count(row.connection(), -1);
    this.#rows.remove(row.number);
  }
}

/** Returns connections in the order of their `tupleKey`. */
export function byTuple(connections: readonly Connection[]): readonly Connection[] {
  const byKey = new Map(connections.map((c) => [tupleKey(c.original), c]));
  return [...byKey.keys()].sort().map((key) => byKey.get(key)!);
}

function addTo(index: TupleIndex, original: Tuple, reply: Tuple, number: number): void {
  const there = tupleHash(original);
  const back = tupleHash(reply);
  index.add(there, number);
  if (back !== there) index.add(back, number);
}
