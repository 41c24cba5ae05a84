import type { Pace } from '../../../protocol/Pace.ts';
import { isFast } from '../../../protocol/Pace.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import type { Course } from '../graph/course.ts';
import { messageLook } from '../graph/messageMark.ts';

/** A message moving across the picture. A highlighted hop is larger and does not expire. */
export interface Flight extends Course {
  /** Running number. */
  readonly n: number;
  readonly from: string;
  readonly to: string;
  /** `from>to` */
  readonly line: string;
  readonly row: Pick<TraceRowView, 'kind' | 'verb' | 'object'>;
  /** What is opened when it is chosen; undefined: the lit hop's message. */
  readonly message: TraceRowView | undefined;
}

/** Maximum number of flights drawn at once. */
const FLIGHTS_MAX = 1200;
/** Maximum number of marks per line. */
const LINE_MAX = 40;

/** How long a lost message's cross stays, ms. */
const LOST_MS = 1200;

/** Flight time at which a mark is shown while paused, about half-way, ms. */
const HALF_MS = 200;

/** Animation time in ms: for a 100 µs packet, added per factor of ten, and the maximum. */
const PACKET_MS = 350;
const TENFOLD_MS = 350;
const SLOWEST_MS = 2400;

/** Returns a packet's animation time, which shows its latency on a logarithmic scale. */
export function packetMs(us: number): number {
  const tenfolds = Math.log10(Math.max(us, 100) / 100);
  return Math.min(PACKET_MS + TENFOLD_MS * tenfolds, SLOWEST_MS);
}

function isPacket(r: TraceRowView): boolean {
  return r.from.endsWith('/kernel');
}

/** The messages in flight, outside of React: written by the director, drawn by the canvas layer. */
export class Traffic {
  /** Oldest first; those that have arrived are forgotten with the next change. */
  flights: readonly Flight[] = [];
  /** The newest frame's message counts by `from>to`, at paces too fast for single messages. */
  flow: ReadonlyMap<string, number> = new Map();
  /** Called when there is something new to draw, or the clock resumes. */
  readonly watchers = new Set<() => void>();
  /** Called for each Pod probe in a frame, at paces at which single probes are visible. */
  readonly onProbe = new Set<(uid: string, success: boolean) => void>();

  #frozenAt = 0;
  #lostMs = 0;
  #n = 0;
  /** Number of flights on each line. */
  readonly #onLine = new Map<string, number>();

  /** The animation clock's start in ms since the Unix epoch, and its value if it is paused. */
  get clock(): { readonly zero: number; readonly stands: number | undefined } {
    const zero = performance.timeOrigin + this.#lostMs;
    return { zero, stands: this.frozen ? this.now() : undefined };
  }

  /** Returns the animation time. It stops while paused, so that marks freeze in flight. */
  now(): number {
    return (this.#frozenAt || performance.now()) - this.#lostMs;
  }

  /** Is true while all flights are frozen. */
  get frozen(): boolean {
    return this.#frozenAt !== 0;
  }

  freeze(): void {
    this.#frozenAt ||= performance.now();
    this.#land();
    this.#changed();
  }

  thaw(): void {
    if (this.#frozenAt === 0) return;
    this.#lostMs += performance.now() - this.#frozenAt;
    this.#frozenAt = 0;
    this.#changed();
  }

  /**
   * Handles a frame's rows. At Story pace the chain itself is animated hop by hop instead. At fast
   * paces rows only raise their line's flow, except packets and failures, which get one mark each
   * up to the line's limit. If the paused clock was `moved` from elsewhere, only the messages in
   * flight at the new moment are shown; late rows from before are ignored.
   */
  receive(rows: readonly TraceRowView[], pace: Pace, moved = true): void {
    if (rows.length === 0 || (this.frozen && !moved)) return;
    const story = pace === 'story';
    const fast = isFast(pace);
    const slow = typeof pace === 'number' && pace <= 1;
    const now = this.now();
    this.#land();
    const first = rows[0]?.at ?? 0;
    const span = Math.max(1, (rows.at(-1)?.at ?? 0) - first);
    const arrived = this.frozen ? (rows.at(-1)?.at ?? 0) : -Infinity;
    if (this.frozen) this.#remove((f) => !f.lit);
    const more: Flight[] = [];
    const flow = new Map<string, number>();
    for (const row of rows) {
      if (row.verb === 'Probed' && !fast) {
        for (const f of this.onProbe) f(row.object, row.num === 1);
      }
      if (row.kind === 'work' || (story && row.root !== 0) || row.from === row.to) continue;
      if (row.until <= arrived) continue;
      if (!slow && row.verb.startsWith('MsgHeartbeat')) continue;
      const line = `${row.from}>${row.to}`;
      if (fast && !isPacket(row) && row.kind !== 'lost') {
        count(flow, line);
        continue;
      }
      const start = this.frozen ? now - HALF_MS : now + ((row.at - first) / span) * 33;
      if (this.flights.length + more.length >= FLIGHTS_MAX) continue;
      if ((this.#onLine.get(line) ?? 0) >= LINE_MAX) continue;
      count(this.#onLine, line);
      more.push(this.#flight(row, line, start));
    }
    this.flow = flow;
    this.flights = this.flights.concat(more);
    this.#changed();
  }

  #flight(row: TraceRowView, line: string, start: number): Flight {
    const { from, to } = row;
    const look = messageLook(row);
    const ms = isPacket(row) ? packetMs(row.until - row.at) : look.ms;
    const lost = row.kind === 'lost';
    const course = { look, start, ms, until: start + ms + (lost ? LOST_MS : 0), lit: false, lost };
    return { n: ++this.#n, from, to, line, row, message: row, ...course };
  }

  /** Starts a mark on each route of a highlighted hop. */
  send(pairs: readonly { from: string; to: string }[], row: Flight['row']): void {
    const start = this.now();
    const look = messageLook(row);
    const lost = row.kind === 'lost';
    const course = { look, start, ms: look.ms, until: Infinity, lit: true, lost };
    const lit = pairs.map((p) => {
      return { n: ++this.#n, ...p, line: `${p.from}>${p.to}`, row, message: undefined, ...course };
    });
    this.#remove((f) => f.lit);
    for (const f of lit) count(this.#onLine, f.line);
    this.flights = this.flights.concat(lit);
    this.#changed();
  }

  /** Removes all flights after a change of moment. */
  clear(): void {
    this.flights = [];
    this.#onLine.clear();
    this.flow = new Map();
    this.#changed();
  }

  /** Takes the lit marks away. */
  clearLit(): void {
    if (!this.flights.some((f) => f.lit)) return;
    this.#remove((f) => f.lit);
    this.#changed();
  }

  /** Removes flights that have arrived. */
  #land(): void {
    const now = this.now();
    this.#remove((f) => now > f.until);
  }

  #remove(isGone: (f: Flight) => boolean): void {
    const kept: Flight[] = [];
    for (const f of this.flights) {
      if (isGone(f)) count(this.#onLine, f.line, -1);
      else kept.push(f);
    }
    if (kept.length < this.flights.length) this.flights = kept;
  }

  #changed(): void {
    for (const f of this.watchers) f();
  }
}

function count(onLine: Map<string, number>, line: string, by = 1): void {
  onLine.set(line, (onLine.get(line) ?? 0) + by);
}

export const traffic = new Traffic();
