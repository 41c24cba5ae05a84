import type { Pace } from '../../protocol/Pace.ts';
import type { Profiles } from '../run/profiles.ts';
import type { Moment } from '../run/past/RunRecord.ts';
import type { Run } from '../run/Run.ts';
import type { ClusterRecord, MomentRecord } from './ClusterRecord.ts';
import type { Change, Store } from './Store.ts';
import type { VisitRows } from './VisitRows.ts';

/** A host's clusters and the state of their clock. */
export interface Present {
  readonly run: Run;
  readonly profiles: Profiles;
  readonly running: boolean;
  readonly pace: Pace;
}

/** Interval at which the keeper checks for changes to store, ms. */
const LOOK_MS = 1000;

/** The same after a new command, so that closing the tab at once does not lose it, ms. */
const COMMAND_MS = 100;

/** Steps after which new rows are written. A reload replays the steps after the rows. */
const STEPS = 40_000;

/** Approximate maximum share of time for encoding rows; storing takes as much again. */
const SHARE = 0.005;

/**
 * At a fast pace rows are written this often all the same, because a reload cannot replay more, ms;
 * for a large cluster only as far as they take `SHARE_MAX` of the time.
 */
const APART_MS = 4000;
const SHARE_MAX = 0.05;

/** Delay before retrying after a failure, ms. */
const PAUSE_MS = 60_000;

/** Length of a writing slice in ms, and the share of time used until the rows are written. */
const SLICE_MS = 2;
const BURST = 0.2;

/** Describes the stored rows. Any change other than further steps requires new rows. */
interface Written extends Pick<Present, 'run' | 'running' | 'pace'> {
  readonly version: number;
  readonly profiles: string;
  readonly moment: Moment;
  /** Commands of the present branch that are stored; later ones are stored one by one. */
  commands: number;
}

/** Rows that are being written. */
interface Writing {
  readonly row: number;
  readonly began: number;
  readonly written: Written;
  /** ms */
  spent: number;
}

/** Where a visit's clusters are stored. */
interface Keeping {
  readonly visit: string;
  readonly store: Store;
  readonly rows: VisitRows;
  readonly clock: () => number;
  /** Is called whenever the browser fails to store something. */
  readonly failed: (error: unknown) => void;
}

function namesOf(p: Profiles): string {
  return [p.open, ...p.aside.keys()].join();
}

/** Returns all clusters as plain data, with the open one last. */
export function recordOf(p: Present, knows: Parameters<Run['record']>[0]): ClusterRecord {
  const aside = [...p.profiles.aside].map(([name, run]) => ({ name, run: run.record(knows) }));
  const { open } = p.profiles;
  return { open, runs: [...aside, { name: open, run: p.run.record(knows) }] };
}

/**
 * Stores the running clusters for the next visit. Writes new rows periodically, in small slices,
 * later commands as they come, and the current moment every second.
 */
export class Keeper {
  readonly #store: Store;
  readonly #rows: VisitRows;
  readonly #visit: string;
  readonly #clock: () => number;
  readonly #failed: (error: unknown) => void;
  #written: Written | undefined;
  #writing: Writing | undefined;
  #storing = false;
  #moment = '';
  #lookedAt = -Infinity;
  /** The number of commands at that time. */
  #commands = 0;
  #restUntil = 0;
  #pausedUntil = 0;
  /** Callbacks to call once everything up to now is stored. */
  #waiting: ((stored: boolean) => void)[] = [];

  constructor({ visit, store, rows, clock, failed }: Keeping) {
    this.#visit = visit;
    this.#store = store;
    this.#rows = rows;
    this.#clock = clock;
    this.#failed = failed;
  }

  /** Resolves when everything up to now is stored; false when it cannot be. */
  now(): Promise<boolean> {
    this.#moment = '';
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Tells those who wait that the present cannot be stored. */
  refuse(): void {
    for (const resolve of this.#waiting.splice(0)) resolve(false);
  }

  /** Ends the pause after a failure, because there may be room now. */
  endPause(): void {
    this.#pausedUntil = 0;
  }

  /** Returns the real time at which `turn` has work next, unless a caller of `now` waits, ms. */
  dueAt(p: Present): number {
    if (this.#writing) return 0;
    const lookAt = Math.max(this.#lookAt(p), this.#pausedUntil);
    // The browser does not say how long it will take.
    return this.#storing ? Math.max(lookAt, this.#clock() + COMMAND_MS) : lookAt;
  }

  #lookAt({ run }: Present): number {
    return this.#lookedAt + (run.moment().commands === this.#commands ? LOOK_MS : COMMAND_MS);
  }

  /** Does a little of the work, between two slices of the host. */
  turn(p: Present): void {
    const now = this.#clock();
    if (this.#storing) return;
    if (now < this.#pausedUntil) return this.refuse();
    if (this.#writing) return this.#work(p, this.#writing, now);
    const asked = this.#waiting.length > 0;
    if (now < this.#lookAt(p) && !asked) return;
    this.#lookedAt = now;
    this.#commands = p.run.moment().commands;
    if (this.#due(p, now)) return this.#begin(p, now);
    const moment = JSON.stringify([p.run.moment(), p.running, p.pace]);
    if (moment === this.#moment) return;
    this.#moment = moment;
    void this.#put({ put: this.#later(p, this.#written!) }, true);
  }

  /** Returns whether new rows are required or worth their cost. */
  #due({ run, profiles }: Present, now: number): boolean {
    const w = this.#written;
    if (w?.run !== run || w.version !== run.version || w.profiles !== namesOf(profiles))
      return true;
    return Math.abs(run.stamp().step - w.moment.step) > STEPS && now >= this.#restUntil;
  }

  #begin(p: Present, now: number): void {
    const row = this.#rows.begin((knows) => recordOf(p, knows));
    const { run, running, pace } = p;
    const written: Written = {
      run,
      running,
      pace,
      version: run.version,
      profiles: namesOf(p.profiles),
      moment: run.moment(),
      commands: run.commandsFrom(0).length,
    };
    this.#writing = { row, began: now, written, spent: this.#clock() - now };
  }

  #work(p: Present, w: Writing, now: number): void {
    const asked = this.#waiting.length > 0;
    if (!asked && w.spent > BURST * (now - w.began)) return;
    let whole = false;
    try {
      whole = this.#rows.work(() => this.#clock() - now > SLICE_MS);
    } catch (error) {
      return this.#fail(error);
    }
    const change = whole ? this.#rows.finish(w.row) : undefined;
    w.spent += this.#clock() - now;
    if (!change) return;
    const { remove = [], put } = change;
    this.#writing = undefined;
    this.#restUntil = w.began + Math.max(Math.min(w.spent / SHARE, APART_MS), w.spent / SHARE_MAX);
    this.#written = w.written;
    const { run } = p;
    const same = run === w.written.run && run.version === w.written.version;
    void this.#put({ remove, put: [...put, ...this.#later(p, w.written)] }, same);
  }

  /** Returns the commands since the rows were written and the current moment, for storing. */
  #later(p: Present, w: Written): Change['put'] {
    const { run } = p;
    // Another cluster may have opened meanwhile, such as the paused one of a lecture.
    const { running, pace } = run === w.run ? p : w;
    // The run may have switched to another moment since writing began.
    const same = run === w.run && run.version === w.version;
    const moment = same ? run.moment() : w.moment;
    const last: MomentRecord = { written: Date.now(), running, pace, moment };
    const first = w.commands;
    const commands = same ? run.commandsFrom(first) : [];
    w.commands += commands.length;
    return [
      ...commands.map((c, i) => [[this.#visit, 'command', first + i], c] as const),
      [[this.#visit, 'moment'], last],
    ];
  }

  /** Stores a change. `all` means that it completes everything up to now. */
  async #put(change: Change, all: boolean): Promise<void> {
    this.#storing = true;
    const waiting = all ? this.#waiting.splice(0) : [];
    let stored = true;
    try {
      await this.#store.write(change);
    } catch (error) {
      stored = false;
      this.#fail(error);
    }
    this.#storing = false;
    for (const resolve of waiting) resolve(stored);
  }

  /** Handles a failed write: data may be missing, so all is rewritten after a pause. */
  #fail(error: unknown): void {
    this.#rows.forget();
    this.#writing = undefined;
    this.#written = undefined;
    this.#pausedUntil = this.#clock() + PAUSE_MS;
    this.#failed(error);
  }
}
