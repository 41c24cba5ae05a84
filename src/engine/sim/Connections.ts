import type { Hash } from './hash.ts';
import { chain, hashValue } from './hash.ts';
import type { Link } from './Link.ts';
import type { PMapRoot } from './PMap.ts';
import { PMap } from './PMap.ts';
import type { Prng } from './Prng.ts';
import type { SimEvent } from './SimEvent.ts';
import type { SimTime } from './time.ts';
import { MS, SECOND } from './time.ts';
import type { TraceInfo } from './Trace.ts';

/** One of several TCP connections between two processes. */
export interface Stream {
  /** Distinguishes it from other connections between the same two processes. */
  readonly name: string;
  /** Time without delivery, in µs, after which the connection breaks and its data is lost. */
  readonly breaksUs: number;
}

/**
 * The only connection of most pairs. Models: Linux net.ipv4.tcp_retries2 = 15 with an RTO of
 * 200 ms that doubles up to 120 s
 */
export const TCP: Stream = { name: '', breaksUs: 924_600 * MS };

/** First retransmission timeout on a short path, and the longest. Models: Linux TCP_RTO_MIN, _MAX */
const RTO_US = 200 * MS;
const RTO_US_MAX = 120 * SECOND;

/** A message that was sent but has not got through. */
export interface Unacked {
  /** The entry to queue; `at` is the time of the first transmission. */
  readonly event: SimEvent;
  readonly info: TraceInfo | undefined;
}

/** A connection on which something was lost. */
interface Stall {
  readonly stream: Stream;
  /** Time at which the oldest waiting message was sent. */
  readonly since: SimTime;
  /** Pause before the next try. */
  readonly rtoUs: number;
  /** Sequence of the timer that tries next; 0 once the connection is broken. */
  readonly timer: number;
}

/** The route of a message: its connection, `from>to` machines, and the Link between these. */
interface Way {
  readonly key: string;
  readonly machines: string;
  readonly link: Link;
}

/** An immutable snapshot of all connections. */
export interface ConnectionsRoot {
  readonly floors: PMapRoot<string, SimTime>;
  readonly stalls: PMapRoot<string, unknown>;
  readonly unacked: PMapRoot<string, unknown>;
  readonly calmAt: SimTime;
}

/**
 * TCP on faulty Links: a connection delivers in order, and a lost message is retransmitted after a
 * doubling timeout while later ones wait. Has no state while all Links are healthy.
 * Models: Linux tcp_timer.c, without fast retransmit and SACK.
 */
export class Connections {
  /** Earliest arrival times, by connection and by `from>to` machines. State. */
  readonly #floors = new PMap<string, SimTime>();
  readonly #stalls = new PMap<string, Stall>();
  /** By connection and sequence. */
  readonly #unacked = new PMap<string, Unacked>();
  /** The latest of all floors. */
  #calmAt = 0;
  /** Derived: is false when no connection has broken since `settle` removed the broken ones. */
  #mayBeBroken = false;

  /** Whether no connection has any state. */
  get calm(): boolean {
    return this.#floors.size === 0 && this.#stalls.size === 0;
  }

  /** Sets a Link's earliest arrival when it gets faster, so that no message overtakes another. */
  raiseFloor(machines: string, at: SimTime): void {
    this.#floors.set(machines, at);
    if (at > this.#calmAt) this.#calmAt = at;
  }

  /** Returns a message's arrival time, or -1 when it is not delivered at once. */
  arrival(way: Way, leave: SimTime, prng: Prng): SimTime {
    const { key, link } = way;
    const stall = this.#stalls.get(key);
    if (stall && stall.timer !== 0) return -1;
    if (isLost(link, prng)) return -1;
    if (stall) this.#stalls.delete(key);
    return this.#inOrder(way, leave, prng);
  }

  /** Whether a connection is broken and cannot be re-established; messages on it are lost. */
  broken(key: string): boolean {
    return this.#stalls.get(key)?.timer === 0;
  }

  /** Keeps a message that did not get through. True when a timer has to be armed for it. */
  keep(key: string, stream: Stream, unacked: Unacked): boolean {
    this.#unacked.set(`${key}/${padded(unacked.event.seq)}`, unacked);
    if (this.#stalls.has(key)) return false;
    this.#stalls.set(key, { stream, since: unacked.event.at, rtoUs: RTO_US, timer: 0 });
    return true;
  }

  /** Stores the sequence of a connection's retransmission timer. */
  armed(key: string, timer: number): void {
    this.#stalls.set(key, { ...this.#stalls.get(key)!, timer });
  }

  /** Returns the pause before the next try of a connection, µs. */
  pause(key: string, now: SimTime): number {
    const { rtoUs, since, stream } = this.#stalls.get(key)!;
    return Math.max(0, Math.min(rtoUs, since + stream.breaksUs - now));
  }

  /** Returns the timer that a connection waits for. */
  timer(key: string): number {
    return this.#stalls.get(key)?.timer ?? 0;
  }

  /** Returns the first waiting message of a connection. */
  first(key: string): Unacked | undefined {
    let first: Unacked | undefined;
    this.#unacked.range(`${key}/`, `${key}0`, (u) => {
      first = u;
      return false;
    });
    return first;
  }

  /**
   * Handles a retransmission timeout. Returns the arrival time of all waiting messages, or -1 when
   * they are lost again, which may break the connection.
   */
  retry(way: Way, now: SimTime, prng: Prng): SimTime {
    const { key, link } = way;
    const stall = this.#stalls.get(key)!;
    if (!isLost(link, prng)) {
      this.#stalls.delete(key);
      return this.#inOrder(way, now, prng);
    }
    const timer = now >= stall.since + stall.stream.breaksUs ? 0 : stall.timer;
    if (timer === 0) this.#mayBeBroken = true;
    const rtoUs = Math.min(stall.rtoUs * 2, RTO_US_MAX);
    this.#stalls.set(key, { ...stall, rtoUs, timer });
    return -1;
  }

  /** Removes and returns a connection's waiting messages, in order. */
  take(key: string): readonly Unacked[] {
    const out: Unacked[] = [];
    const keys: string[] = [];
    this.#unacked.range(`${key}/`, `${key}0`, (u, k) => {
      out.push(u);
      keys.push(k);
    });
    for (const k of keys) this.#unacked.delete(k);
    return out;
  }

  /** Closes a connection and returns its waiting messages. */
  close(key: string): readonly Unacked[] {
    this.#stalls.delete(key);
    return this.take(key);
  }

  /** Returns the connections of one process as the sender. */
  from(id: number): readonly string[] {
    return this.#stalls.keys().filter((k) => k.startsWith(`${id}>`));
  }

  /** Returns all waiting messages. */
  waiting(): readonly Unacked[] {
    return this.#unacked.values();
  }

  /** Drops expired floors and, once all Links are healthy (`whole`), broken connections. */
  settle(now: SimTime, whole: boolean): void {
    if (now > this.#calmAt && this.#floors.size > 0) this.#floors.clear();
    if (!whole || !this.#mayBeBroken) return;
    this.#mayBeBroken = false;
    for (const k of this.#stalls.keys()) if (this.broken(k)) this.#stalls.delete(k);
  }

  save(): ConnectionsRoot {
    return {
      floors: this.#floors.snap(),
      stalls: this.#stalls.snap(),
      unacked: this.#unacked.snap(),
      calmAt: this.#calmAt,
    };
  }

  load(saved: ConnectionsRoot): void {
    this.#floors.load(saved.floors);
    this.#stalls.load(saved.stalls as never);
    this.#unacked.load(saved.unacked as never);
    this.#calmAt = saved.calmAt;
    this.#mayBeBroken = true;
  }

  sum(): Hash {
    const h = chain(hashValue(this.#calmAt), this.#floors.sum());
    return chain(chain(h, this.#stalls.sum()), this.#unacked.sum());
  }

  /** Returns an arrival time not before that of earlier messages on this connection or Link. */
  #inOrder({ key, machines, link }: Way, leave: SimTime, prng: Prng): SimTime {
    const { latencyUs, jitterUs } = link;
    let at = leave + latencyUs + (jitterUs > 0 ? prng.int(jitterUs + 1) : 0);
    if (this.#floors.size > 0) {
      at = Math.max(at, this.#floors.get(key) ?? 0, this.#floors.get(machines) ?? 0);
    }
    if (jitterUs > 0 || this.#floors.has(key)) this.raiseFloor(key, at);
    return at;
  }
}

function isLost(link: Link, prng: Prng): boolean {
  return link.cut || prng.chance(link.lossPpm, 1_000_000);
}

/** Pads a sequence number, so that it sorts as a string. */
function padded(seq: number): string {
  return String(seq).padStart(16, '0');
}
