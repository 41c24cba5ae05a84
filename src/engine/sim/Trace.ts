import { emptyArray } from './emptyArray.ts';
import type { Reason } from './Reason.ts';
import type { SimEvent } from './SimEvent.ts';
import { isLargeValue, LARGE_BYTES } from './sizeInMemory.ts';
import type { SimTime } from './time.ts';
import { withShortTexts } from './withShortTexts.ts';

/** Rows keep their large bodies until this many further bytes have passed, or twice as many. */
const BODY_BYTES = 32 << 20;

/** The type of a trace row. */
export type TraceKind =
  | 'request'
  | 'response'
  | 'watch'
  | 'raft'
  | 'lease'
  | 'packet'
  | 'work'
  | 'lost';

/** A sender's description of a message or of work done, for the trace, the map and the story. */
export interface TraceInfo {
  readonly kind: TraceKind;
  /** `POST`, `ADDED`, `MsgApp`, `Bound` …: a word of Kubernetes, or a work reason code. */
  readonly verb: string;
  /** Path or key of the object concerned, or ''. */
  readonly object: string;
  /** HTTP code, resourceVersion, Raft index …; 0 for none. */
  readonly num?: number;
  /** The payload, by reference; shown when a message is opened. */
  readonly body?: unknown;
  /** The object of a POST that a response refuses. Only `onAnswer` gets it. */
  readonly sent?: unknown;
  /** The Pod at the other end: a client of the API, or a webhook. Its packets have rows of their own. */
  readonly pod?: TracedPod | undefined;
}

/** A Pod at one end of a message, where the row has the API server at both. */
export interface TracedPod {
  /** `namespace/name`. */
  readonly key: string;
  readonly uid: string;
  readonly node: string;
}

/** A row's `body` that is replaced, along with its `object`, when the row is first read. */
export abstract class DeferredInfo {
  /** The memory that the data of its message takes. */
  abstract readonly bytes: number;
  abstract read(): Pick<TraceInfo, 'object' | 'body'>;
}

/** The entry of the queue that a row belongs to, and both processes. */
type Traced = Pick<SimEvent, 'seq' | 'cause' | 'root' | 'from' | 'to'>;

/** One row as it is read back. */
export interface TraceRow {
  /** Running number of the row in its ring; the same again in a replay. */
  readonly n: number;
  /** Sequence of the queue entry it made (a message) or of the one in whose handling it was done. */
  readonly id: number;
  readonly at: SimTime;
  /** Arrival; equal to `at` for work. */
  readonly until: SimTime;
  readonly cause: number;
  readonly root: number;
  readonly kind: TraceKind;
  readonly from: number;
  readonly to: number;
  readonly verb: string;
  readonly object: string;
  readonly num: number;
  readonly body: unknown;
  readonly pod?: TracedPod | undefined;
}

/** Ring of columns: cheap to write, rows are made on reading. */
class Ring {
  readonly #n: number;
  /** id, at, until, cause, root, num of each row. */
  #numbers = new Float64Array(0);
  /** from, to. */
  #small = new Uint32Array(0);
  readonly #kinds: TraceKind[] = emptyArray();
  readonly #verbs: string[] = emptyArray();
  readonly #objects: string[] = emptyArray();
  readonly #bodies: unknown[] = emptyArray();
  readonly #pods: (TracedPod | undefined)[] = emptyArray();
  written = 0;
  #oldest = 0;
  /** End of the stored rows, including those after `written`. */
  #newest = 0;
  /** The rows before the first have no large bodies. Those before the second will lose them next. */
  #shrunk = 0;
  #shrinksNext = 0;

  /** `rows` is a power of two. */
  constructor(rows: number) {
    this.#n = rows;
  }

  add(e: Traced, at: SimTime, until: SimTime, info: TraceInfo): void {
    const i = this.written & (this.#n - 1);
    if (this.#small.length <= i * 2) this.#grow(i);
    const f = this.#numbers;
    const u = this.#small;
    let k = i * 6;
    f[k] = e.seq;
    f[++k] = at;
    f[++k] = until;
    f[++k] = e.cause;
    f[++k] = e.root;
    f[++k] = info.num ?? 0;
    u[i * 2] = e.from;
    u[i * 2 + 1] = e.to;
    this.#kinds[i] = info.kind;
    this.#verbs[i] = info.verb;
    this.#objects[i] = info.object;
    this.#bodies[i] = info.body;
    this.#pods[i] = info.pod;
    this.written++;
    if (this.written > this.#newest) this.#newest = this.written;
    if (this.written - this.#oldest > this.#n) this.#oldest = this.written - this.#n;
  }

  /** Makes room for a row. A full ring takes megabytes, which a short-lived copy of a cluster never needs. */
  #grow(index: number): void {
    const rows = Math.min(this.#n, Math.max(1024, 4 * index));
    const numbers = new Float64Array(rows * 6);
    const small = new Uint32Array(rows * 2);
    numbers.set(this.#numbers);
    small.set(this.#small);
    this.#numbers = numbers;
    this.#small = small;
  }

  /** Rewinds to a row count. Rows that were overwritten or never stored stay lost. */
  rewind(written: number): void {
    this.written = written;
    this.#shrunk = Math.min(this.#shrunk, written);
    this.#shrinksNext = written;
    if (written >= this.#oldest && written <= this.#newest) return;
    this.#bodies.fill(undefined);
    this.#oldest = written;
    this.#newest = written;
  }

  dropBodies(): void {
    // Resolving all rows first would need much memory just when it is to be freed.
    this.#bodies.forEach((_, i) => {
      this.#resolve(i);
      this.#bodies[i] = undefined;
    });
  }

  /** Frees the large bodies of the rows before the previous call, and of those that were rewound. */
  shrink(): void {
    for (let n = Math.max(this.#shrunk, this.#oldest); n < this.#shrinksNext; n++)
      this.#shrinkBody(n % this.#n);
    for (let n = this.written; n < this.#newest; n++) this.#shrinkBody(n % this.#n);
    this.#shrunk = this.#shrinksNext;
    this.#shrinksNext = this.written;
  }

  /** A message of the API loses its body. A packet keeps its path and the beginning of its data. */
  #shrinkBody(i: number): void {
    const body = this.#bodies[i];
    if (body instanceof DeferredInfo ? body.bytes < LARGE_BYTES : !isLargeValue(body)) return;
    this.#resolve(i);
    const kind = this.#kinds[i];
    const isOfApi = kind === 'request' || kind === 'response' || kind === 'watch';
    this.#bodies[i] = isOfApi ? undefined : withShortTexts(this.#bodies[i]);
  }

  body(n: number): unknown {
    if (!(n >= this.#oldest && n < this.#newest)) return undefined;
    this.#resolve(n % this.#n);
    return this.#bodies[n % this.#n];
  }

  #resolve(i: number): void {
    const stored = this.#bodies[i];
    if (!(stored instanceof DeferredInfo)) return;
    const { object, body } = stored.read();
    this.#objects[i] = object;
    this.#bodies[i] = body;
  }

  get first(): number {
    return this.#oldest;
  }

  row(n: number): TraceRow {
    const i = n % this.#n;
    this.#resolve(i);
    const f = this.#numbers.subarray(i * 6, i * 6 + 6);
    const u = this.#small.subarray(i * 2, i * 2 + 2);
    return {
      n,
      id: f[0]!,
      at: f[1]!,
      until: f[2]!,
      cause: f[3]!,
      root: f[4]!,
      num: f[5]!,
      kind: this.#kinds[i]!,
      from: u[0]!,
      to: u[1]!,
      verb: this.#verbs[i]!,
      object: this.#objects[i]!,
      body: this.#bodies[i],
      pod: this.#pods[i],
    };
  }
}

/** How much the trace keeps: everything, no background rows, or nothing. */
export type TraceLevel = 'all' | 'caused' | 'off';

/** A moment of the trace: rows written until then. */
export interface TraceMarks {
  readonly caused: number;
  readonly background: number;
  /** The sum of `countStored`. A keyframe of another engine may have none. */
  readonly stored?: number | undefined;
}

/**
 * Messages and work, with causes: two rings, one for the effects of users' commands, one for the
 * background. Not part of the state; a replay makes it again.
 */
export class Trace {
  level: TraceLevel = 'all';
  readonly #caused = new Ring(1 << 16);
  readonly #background = new Ring(1 << 15);
  #stored = 0;
  /** The bytes that have passed since the rings were last shrunk. */
  #passed = 0;
  /** Is set by a reader on a copy of the cluster. It gets each row of work at once, at any level. */
  witness: ((actor: number, info: TraceInfo) => void) | undefined;
  /** Hears why components act or wait. Reasons are not rows: without a listener none is even built. */
  onReason: ((reason: Reason) => void) | undefined;
  /** Hears each response and watch event with its receiver, at any level. It must change nothing. */
  onAnswer: ((to: number, info: TraceInfo) => void) | undefined;

  /** Writes a row: `at` is when the message left or the work was done, `until` when it arrived. */
  add(e: Traced, at: SimTime, until: SimTime, info: TraceInfo): void {
    if (this.witness && info.kind === 'work') this.witness(e.from, info);
    const isAnswer = info.kind === 'lease' ? info.num : info.kind === 'response';
    if (isAnswer || info.kind === 'watch') this.onAnswer?.(e.to, info);
    if (this.level === 'off' || (e.root === 0 && this.level === 'caused')) return;
    const ring = e.root === 0 ? this.#background : this.#caused;
    ring.add(e, at, until, info);
    const { body } = info;
    // Other bodies are objects of the API, which were counted when they were stored.
    const bytes =
      body instanceof DeferredInfo ? body.bytes : typeof body === 'string' ? body.length : 0;
    if (bytes >= LARGE_BYTES) this.#count(bytes);
  }

  /** Counts bytes that enter the state. Rows and keyframes keep them after the state has dropped them. */
  countStored(bytes: number): void {
    this.#stored += bytes;
    this.#count(bytes);
  }

  #count(bytes: number): void {
    this.#passed += bytes;
    if (this.#passed < BODY_BYTES) return;
    this.#passed = 0;
    this.#caused.shrink();
    this.#background.shrink();
  }

  /** Rows of user-caused activity from a running number on, oldest first: the newest `max`. */
  caused(since: number, max = Infinity): TraceRow[] {
    return this.#read(this.#caused, since, max);
  }

  /** Rows of background activity from a running number on, oldest first: the newest `max`. */
  background(since: number, max = Infinity): TraceRow[] {
    return this.#read(this.#background, since, max);
  }

  /** Returns the oldest background row that is kept. */
  oldestBackground(): TraceRow | undefined {
    return this.row(this.#background.first, true);
  }

  /** One row, while it is kept. */
  row(n: number, background: boolean): TraceRow | undefined {
    const ring = background ? this.#background : this.#caused;
    return n >= ring.first && n < ring.written ? ring.row(n) : undefined;
  }

  /** Returns a row's payload while it is kept, also after a seek to just before the row. */
  body(n: number, background: boolean): unknown {
    return (background ? this.#background : this.#caused).body(n);
  }

  /** Returns the current position of both rings. */
  marks(): TraceMarks {
    return {
      caused: this.#caused.written,
      background: this.#background.written,
      stored: this.#stored,
    };
  }

  /** Drops the rows that a replay will write again. `marks` is an earlier result of `marks()`. */
  rewind(marks: TraceMarks): void {
    this.#caused.rewind(marks.caused);
    this.#background.rewind(marks.background);
    this.#stored = marks.stored ?? 0;
  }

  /** Forgets what the rows carried. */
  dropBodies(): void {
    this.#caused.dropBodies();
    this.#background.dropBodies();
  }

  #read(ring: Ring, since: number, max: number): TraceRow[] {
    const rows: TraceRow[] = [];
    const from = Math.max(since, ring.first, ring.written - max);
    for (let i = from; i < ring.written; i++) rows.push(ring.row(i));
    return rows;
  }
}
