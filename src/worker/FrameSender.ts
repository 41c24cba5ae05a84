import { endlessLoads } from '../engine/operations/endlessLoad.ts';
import type { Cluster } from '../engine/Cluster.ts';
import type { ToPage } from '../protocol/messages.ts';
import type { Pace } from '../protocol/Pace.ts';
import { isFast } from '../protocol/Pace.ts';
import { ChangeWatch } from './ChangeWatch.ts';
import type { RowChanges } from './Observer.ts';
import { Observer } from './Observer.ts';
import { isLarge } from './simulated/isLarge.ts';
import { ReachedPace } from './ReachedPace.ts';
import type { Run } from './run/Run.ts';

/** Frames keep their full rate for this long after anything but routine work, ms. */
const LIVELY_MS = 1000;

/** Returns whether a page would draw none of these changes in motion, unless it shows routine work. */
function isRoutine({ pods, gone, trace }: RowChanges): boolean {
  return (
    pods.length === 0 &&
    !gone.pods &&
    trace.every(({ root, kind }) => root === 0 && kind !== 'packet' && kind !== 'lost')
  );
}

/**
 * Sends the page what changed since its last frame, once it has drawn that one: a slow page gets
 * fewer and newer pictures, never a queue.
 */
export class FrameSender {
  /** The page shows neither the running clock nor background messages. */
  isUnseen = false;
  readonly #post: (m: ToPage) => void;
  readonly #clock: () => number;
  readonly #reached = new ReachedPace();
  #observer: Observer | undefined;
  #changes: ChangeWatch | undefined;
  /** Frames also carry background messages. */
  #traffic = false;
  /** The cluster was opened before the second download, for which a question would have to wait. */
  #isEarly = false;
  #epoch = 0;
  #version = 0;
  /** The next frame carries everything. */
  #base = false;
  /** When the frame was sent that the page has not drawn yet, ms. */
  #sentAt: number | undefined;
  /** The past and the moment as the last frame described them. */
  #pastSeen = '';
  #sentClock = '';
  #stirredAt = -Infinity;

  constructor(post: (m: ToPage) => void, clock: () => number) {
    this.#post = post;
    this.#clock = clock;
  }

  set traffic(on: boolean) {
    this.#traffic = on;
    if (this.#observer) this.#observer.traffic = on;
  }

  /** For how long the page has been drawing the last frame, ms; 0: it has drawn it. */
  get underway(): number {
    return this.#sentAt === undefined ? 0 : Math.max(this.#clock() - this.#sentAt, 1e-3);
  }

  /** Is true when nothing that the page shows has moved lately. */
  get isCalm(): boolean {
    return this.isUnseen && !this.#base && this.#clock() - this.#stirredAt > LIVELY_MS;
  }

  /** Records that more than routine work happens. */
  stir(): void {
    if (this.isUnseen) this.#stirredAt = this.#clock();
  }

  /** Records that the page has drawn the last frame. */
  drawn(): void {
    this.#sentAt = undefined;
  }

  /** Switches to another cluster or moment. The next frame carries the full state. */
  begin(cluster: Cluster, isEarly: boolean): void {
    this.#isEarly = isEarly;
    this.#observer = new Observer(cluster, isLarge(cluster));
    this.#observer.traffic = this.#traffic;
    this.#changes = new ChangeWatch(cluster);
    this.#base = true;
  }

  /** Makes the next frame carry the full state, after the page has lost a frame. */
  renew(): void {
    this.#base = true;
  }

  /** Sends the next frame even if nothing changed. */
  repeat(): void {
    this.#sentClock = '';
  }

  /** Sends the clock's progress towards a target time. */
  progress(from: number, now: number, until: number): void {
    this.#send({ type: 'progress', from, now, until });
  }

  /** Sends a frame if anything changed. */
  frame(run: Run, running: boolean, pace: Pace): void {
    if (!this.#observer) return;
    this.#observer.fast = isFast(pace);
    const base = this.#base;
    if (base) {
      this.#epoch++;
      this.#version = 0;
      this.#base = false;
      this.#pastSeen = '';
    }
    const rows = base ? this.#observer.base() : this.#observer.changes();
    if (!isRoutine(rows)) this.stir();
    run.advanceHead();
    const { now } = run.cluster.sim;
    this.#reached.look(this.#clock(), now, running ? pace : undefined);
    const { speed } = this.#reached;
    const past = run.past();
    const until = Math.floor(past.until / 1e6);
    const made = past.branches.reduce((n, b) => n + b.commands, 0);
    const seen = `${run.version} ${made} ${past.inPast} ${until} ${past.from}`;
    const clockKey = `${now} ${running} ${pace} ${speed} ${seen}`;
    if (!base && clockKey === this.#sentClock && rows.trace.length === 0) return;
    this.#sentClock = clockKey;
    const version = this.#version++;
    const more = seen === this.#pastSeen ? {} : { past };
    this.#pastSeen = seen;
    const head = { epoch: this.#epoch, version, base, now, running, pace };
    const reached = speed === undefined ? {} : { reached: speed };
    const load = endlessLoads(run.cluster)?.isEndlessRunning ? ({ load: true } as const) : {};
    const isFirst = this.#epoch === 1 || this.#isEarly;
    const isUntouched = base && isFirst && run.cluster.sim.trace.marks().caused === 0;
    const untouched = isUntouched ? ({ untouched: true } as const) : {};
    // The frames of a fast pace and of a large cluster leave out rows, and a load has few.
    const isWhole = running && this.#traffic && !isFast(pace) && !rows.large && !load.load;
    // In the past, a lesson's tasks begin and end at recorded times.
    const unchanged = isWhole &&
      !past.inPast &&
      this.#changes?.isUnchanged(rows, made) && { unchanged: true };
    const notes = { ...untouched, ...unchanged, ...reached, ...load };
    this.#send({ type: 'frame', ...head, ...notes, ...rows, ...more });
  }

  #send(m: ToPage): void {
    this.#sentAt = this.#clock();
    this.#post(m);
  }
}
