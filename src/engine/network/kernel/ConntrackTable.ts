import type { SimTime } from '../../sim/time.ts';
import type { ConnectionRow, RowsState } from './ConnectionRows.ts';
import { ConnectionRows } from './ConnectionRows.ts';
import type { Connection, ConnState, Tuple } from './Conntrack.ts';
import { isDatagram, isSameTuple, TIMEOUT_US, tupleKey } from './Conntrack.ts';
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

/** Follows the changes of a table. */
interface ConntrackObserver {
  /** Returns what counts the entries of IPVS, if anything does. An update removes and adds one. */
  loads(): { count(c: Connection, change: 1 | -1): void } | undefined;
  onAdded(): void;
}

interface Expiring {
  readonly number: number;
  readonly expires: SimTime;
}

/**
 * The connections that a node's kernel tracks: NAT is decided for the first packet and then holds
 * for all, in both directions. Expired entries are removed when the table grows.
 * Models: linux/net/netfilter nf_conntrack_core.c, nf_nat_core.c
 */
export class ConntrackTable {
  readonly #state: ConntrackState;
  readonly #rows: ConnectionRows;
  readonly #observer: ConntrackObserver;
  /** Derived at the first packet, because a seek loads many kernels that get none. */
  #index: TupleIndex | undefined;
  /** Derived: all rows that expire before `until`, the earliest last. */
  #expiring: { readonly until: SimTime; readonly rows: Expiring[] } | undefined;

  constructor(state: ConntrackState, observer: ConntrackObserver) {
    this.#state = state;
    this.#rows = new ConnectionRows(state);
    this.#observer = observer;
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
    return found && found.row.expires > now ? found : undefined;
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
    if (this.size >= Math.min(purgeAt, conntrackMax)) this.#purge(now);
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
    if (isVirtual) this.#observer.loads()?.count(c, 1);
    const index = this.#currentIndex();
    addTo(index, original, reply, this.#rows.add(c));
    if (index.isFull) this.#index = undefined;
    this.#observer.onAdded();
    return true;
  }

  /** Updates a connection's state and expiry after a packet. */
  note({ row }: Tracked, state: ConnState, now: SimTime): void {
    const loads = row.isVirtual ? this.#observer.loads() : undefined;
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

  /** Returns all unexpired connections, oldest first. */
  unexpired(now: SimTime): readonly Connection[] {
    const all: Connection[] = [];
    this.#rows.forEach((row) => {
      if (row.expires > now) all.push(row.connection());
    });
    return all;
  }

  /** Returns all unexpired connections in the order of their `tupleKey`. */
  list(now: SimTime): readonly Connection[] {
    const byKey = new Map(this.unexpired(now).map((c) => [tupleKey(c.original), c]));
    return [...byKey.keys()].sort().map((key) => byKey.get(key)!);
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
      if (isNewer && row.expires > now && isSameTuple(row.tuple(true), t)) answered = row;
    }
    return answered && { row: answered, reply: true };
  }

  #currentIndex(): TupleIndex {
    if (this.#index) return this.#index;
    const index = new TupleIndex(this.size);
    this.#rows.forEach((row) => addTo(index, row.tuple(false), row.tuple(true), row.number));
    return (this.#index = index);
  }

  /** A full table is purged for each new connection, so one pass also lists the rows that expire next. */
  #purge(now: SimTime): void {
    if (!this.#expiring || this.#expiring.until <= now) {
      const until = now + TIMEOUT_MIN_US;
      const rows: Expiring[] = [];
      this.#rows.forEach((row) => {
        if (row.expires <= now) this.#remove(row);
        else if (row.expires < until) rows.push({ number: row.number, expires: row.expires });
      });
      this.#expiring = { until, rows: rows.sort((a, b) => b.expires - a.expires) };
    }
    const { rows } = this.#expiring;
    while ((rows.at(-1)?.expires ?? Infinity) <= now) {
      const row = this.#rows.get(rows.pop()!.number);
      if (row && row.expires <= now) this.#remove(row);
    }
    this.#state.purgeAt = Math.max(PURGE_MIN, this.size * 2);
  }

  #remove(row: ConnectionRow): void {
    if (row.isVirtual) this.#observer.loads()?.count(row.connection(), -1);
    this.#rows.remove(row.number);
  }
}

function addTo(index: TupleIndex, original: Tuple, reply: Tuple, number: number): void {
  const there = tupleHash(original);
  const back = tupleHash(reply);
  index.add(there, number);
  if (back !== there) index.add(back, number);
}
