import type { KeepOrder, KeepResults, Resumed, StorageFailure } from '../../protocol/keeping.ts';
import type { ToPage, ToWorker } from '../../protocol/messages.ts';
import { isFast } from '../../protocol/Pace.ts';
import type { Moment } from '../run/past/RunRecord.ts';
import { Run } from '../run/Run.ts';
import { Copies, encodeVisit } from './Copies.ts';
import type { Present } from './Keeper.ts';
import { Keeper } from './Keeper.ts';
import type { Change, Store } from './Store.ts';
import { openStore } from './Store.ts';
import { storedClusters, storedCommands, storingChange } from './storedClusters.ts';
import type { Kept } from './VisitRows.ts';
import { VisitRows } from './VisitRows.ts';
import { openingProgress } from '../run/openingProgress.ts';

type Resume = Extract<KeepOrder, { ask: 'resume' }>;
type Transfer = Extract<KeepOrder, { ask: 'exportVisit' | 'importVisit' | 'storedCommands' }>;

/** Replay time before the page gets its first frame, ms. The rest is replayed in slices. */
const FIRST_MS = 400;
const SLICE_MS = 4;

/** Interval of progress messages while a preset is replayed, ms. */
const PROGRESS_MS = 250;

const NOT_KEPT = 'the browser does not store the clusters';

/** The part of the host that gives access to its clusters. */
interface Clusters {
  /** Undefined while there is nothing that should be stored. */
  readonly present: Present | undefined;
  readonly hasCrashed: boolean;
  /** Returns the run of a profile, open or not. */
  runOf(profile: string): Run | undefined;
  /** Switches to other clusters. */
  resume(p: Present): void;
  receive(m: ToWorker): void;
}

/** A replay in progress, up to the moment at which the last visit ended. */
interface Way {
  readonly run: Run;
  readonly version: number;
  /** Virtual time at which it began, µs. */
  readonly from: number;
  readonly to: Moment;
  readonly then: Present;
}

/** Handles the page's orders about clusters that are stored between visits. */
export class Visits {
  readonly #clusters: Clusters;
  readonly #post: (m: ToPage) => void;
  readonly #clock: () => number;
  readonly #open: () => Promise<Store>;
  readonly #copies = new Copies();
  #store: Promise<Store> | undefined;
  #keeper: Keeper | undefined;
  /** The visit of the running clusters. */
  #visit = '';
  #way: Way | undefined;
  #progressAt = -Infinity;
  /** Orders that wait for the replay to finish. */
  #arrivals: number[] = [];
  /** Commands that wait for it too, because they would begin a branch in the middle of the replay. */
  #held: ToWorker[] = [];
  /** A storage failure that the page does not know yet, and the orders that wait for one. */
  #failure: StorageFailure | undefined;
  #unkept: number[] = [];

  constructor(
    clusters: Clusters,
    post: (m: ToPage) => void,
    clock: () => number,
    open = openStore,
  ) {
    this.#open = open;
    this.#clusters = clusters;
    this.#post = post;
    this.#clock = clock;
  }

  /** Handles an order and sends its result asynchronously. */
  async receive(id: number, o: KeepOrder): Promise<void> {
    switch (o.ask) {
      case 'resume':
        return this.#done(id, await this.#resume(o));
      case 'arrive':
        this.#arrivals.push(id);
        return this.#arrive();
      case 'keep':
        return this.#confirm(id, (await this.#writeCopies()) && (await this.#keeper?.now()));
      case 'copy':
        return this.#confirm(id, this.#copy(o) && (await this.#writeCopies()));
      case 'openCopy':
        return this.#done(id, await this.#openCopy(o).catch(() => false));
      case 'exportVisit':
      case 'importVisit':
      case 'storedCommands':
        return this.#transfer(o).then(
          (value) => this.#done(id, value),
          () => this.#confirm(id, false),
        );
      case 'forget':
        await this.#forget(o.visits).catch((error: unknown) => this.#fail(error));
        return this.#done(id, undefined);
      case 'unkept':
        this.#unkept.push(id);
        this.#report();
    }
  }

  /** Passes a message on to the clusters, a command only after the replay. */
  pass(m: ToWorker): void {
    const isCommand =
      m.type === 'order' ? m.order.ask === 'command' : ['call', 'open', 'cancel'].includes(m.type);
    if (this.#way && isCommand) this.#held.push(m);
    else this.#clusters.receive(m);
  }

  /** Is true while the steps up to the kept moment are replayed. */
  get busy(): boolean {
    return this.#way !== undefined;
  }

  /** The real time at which `turn` has work next, ms. */
  get dueAt(): number {
    const present = this.#clusters.present;
    return present && this.#keeper ? this.#keeper.dueAt(present) : Infinity;
  }

  /** Ends the replay of a preset at its current moment. The recorded future stays. */
  pause(): void {
    if (!this.#way?.run.cluster.config.preset) return;
    this.#way = undefined;
    this.#arrive();
  }

  /** Does a little of the work, between two slices of the host. */
  turn(): void {
    if (this.#way) return this.#goOn(this.#way);
    const p = this.#clusters.present;
    if (p) this.#keeper?.turn(p);
    else if (this.#clusters.hasCrashed) this.#keeper?.refuse();
  }

  async #resume(o: Resume): Promise<Resumed | undefined> {
    const rows = new VisitRows(o.visit, o.engine);
    this.#visit = o.visit;
    try {
      this.#store ??= this.#open();
      const store = await this.#store;
      this.#keeper = new Keeper({
        visit: o.visit,
        store,
        rows,
        clock: this.#clock,
        failed: (e) => this.#fail(e),
      });
      const kept = o.from === undefined ? undefined : await rows.read(store, o.from);
      if (kept) return this.#goOnWith(kept, o);
    } catch (error) {
      if (o.from === undefined) this.#fail(error);
      else if (o.from !== o.visit) this.#fail(error, 'readOther');
      else {
        // Another version may be able to read these rows, so nothing may overwrite them.
        this.#keeper = undefined;
        this.#fail(error, 'readOwn');
      }
    }
    if (!o.config) return undefined;
    const run = new Run(o.config, undefined, openingProgress(this.#post));
    const { paused = false, pace = 'story' } = o;
    const profiles = { open: 'lab', aside: new Map() };
    this.#clusters.resume({ run, profiles, running: !paused, pace });
    return undefined;
  }

  #goOnWith({ clusters, last, changed }: Kept, o: Resume): Resumed {
    const { open } = clusters;
    const runs = new Map(
      clusters.runs.map(({ name, run: record }) => {
        const run = Run.from(record, openingProgress(this.#post));
        // A preset would replay its whole past here; it stays at its start and keeps its future.
        if (name !== open && !record.config.preset) run.goTo(record.moment, () => false);
        return [name, run];
      }),
    );
    const run = runs.get(open)!;
    runs.delete(open);
    const running = o.paused === undefined ? last.running : !o.paused;
    const pace = o.pace ?? last.pace;
    const then = { run, profiles: { open, aside: runs }, running, pace };
    const began = this.#clock();
    // A fast clock that runs on reaches the last moment by itself within seconds.
    const there =
      run.goTo(last.moment, () => this.#clock() - began > FIRST_MS) ||
      (running &&
        isFast(pace) &&
        !run.cluster.config.preset &&
        run.moment().commands === last.moment.commands);
    this.#clusters.resume(there ? then : { ...then, running: false });
    if (!there)
      this.#way = { run, version: run.version, from: run.stamp().at, to: last.moment, then };
    return { written: last.written, running, pace, open, changed };
  }

  /** Continues the replay, unless the user has moved to another moment. */
  #goOn({ run, version, from, to, then }: Way): void {
    const p = this.#clusters.present;
    const left = p?.run !== run || run.version !== version || p.running;
    const began = this.#clock();
    if (!left && !run.goTo(to, () => this.#clock() - began > SLICE_MS)) {
      if (!run.cluster.config.preset || began - this.#progressAt < PROGRESS_MS) return;
      this.#progressAt = began;
      return this.#post({ type: 'progress', from, now: run.stamp().at, until: to.at });
    }
    this.#way = undefined;
    if (!left && then.running) this.#clusters.resume(then);
    this.#arrive();
  }

  #arrive(): void {
    if (this.#way) return;
    for (const id of this.#arrivals.splice(0)) this.#done(id, undefined);
    for (const m of this.#held.splice(0)) this.#clusters.receive(m);
  }

  /** Returns false if the cluster cannot be encoded. A profile that is gone has nothing to copy. */
  #copy(o: Extract<KeepOrder, { ask: 'copy' }>): boolean {
    const run = this.#clusters.runOf(o.profile);
    const { running = true, pace = 'story' } = this.#clusters.present ?? {};
    try {
      if (run) this.#copies.add(o, run, { running, pace });
      return true;
    } catch (error) {
      this.#fail(error);
      return false;
    }
  }

  async #openCopy({ visit, engine }: Extract<KeepOrder, { ask: 'openCopy' }>): Promise<boolean> {
    const replaced = this.#clusters.present?.run;
    const store = await (this.#store ??= this.#open());
    const kept = await new VisitRows(this.#visit, engine).read(store, visit);
    const { present } = this.#clusters;
    // Another profile may have been opened meanwhile.
    if (!kept || !present || present.run !== replaced) return false;
    const { runs, open } = kept.clusters;
    const { name, run: record } =
      runs.find((one) => one.name === present.profiles.open) ?? runs[0]!;
    const run = Run.from(record, openingProgress(this.#post));
    run.goTo(name === open ? kept.last.moment : record.moment, () => false);
    this.#clusters.resume({ ...present, run, running: false });
    return true;
  }

  /** Returns whether all copies are stored. */
  async #writeCopies(): Promise<boolean> {
    try {
      if (this.#store) await this.#copies.write(await this.#store);
      return this.#store !== undefined;
    } catch (error) {
      this.#fail(error);
      return false;
    }
  }

  /** Encodes a visit that the worker holds. One that is too large must not prevent a backup of the rest. */
  #inMemory(visit: string, engine: string): Change | undefined {
    const present = visit === this.#visit && !this.#way && this.#clusters.present;
    try {
      return present ? encodeVisit(visit, engine, present) : this.#copies.get(visit);
    } catch (error) {
      this.#fail(error);
      return undefined;
    }
  }

  async #transfer(o: Transfer): Promise<KeepResults[Transfer['ask']]> {
    const held = o.ask === 'exportVisit' && this.#inMemory(o.visit, o.engine);
    if (held) return storedClusters(held.put.map(([, value]) => value));
    const store = await (this.#store ??= this.#open());
    if (o.ask === 'importVisit')
      return store.write(storingChange(o.visit, o.clusters)).then(() => undefined);
    // One request, because another tab may be writing to this visit.
    const stored = storedClusters(await store.all(o.visit));
    if (o.ask === 'exportVisit') return stored;
    return stored ? storedCommands(stored) : [];
  }

  async #forget(visits: readonly string[]): Promise<void> {
    for (const visit of visits) this.#copies.remove(visit);
    this.#store ??= this.#open();
    await (await this.#store).write({ remove: visits.map((v) => [v]), put: [] });
    this.#keeper?.endPause();
  }

  #fail(error: unknown, during: StorageFailure['during'] = 'write'): void {
    const { name, message } = error as Error;
    if (!this.#failure || during === 'readOwn') this.#failure = { during, name, message };
    this.#report();
  }

  #report(): void {
    if (!this.#failure || this.#unkept.length === 0) return;
    for (const id of this.#unkept.splice(0)) this.#done(id, this.#failure);
    this.#failure = undefined;
  }

  #confirm(id: number, isStored: boolean | undefined): void {
    if (isStored) this.#done(id, undefined);
    else this.#post({ type: 'failed', id, code: 'NotKept', message: NOT_KEPT });
  }

  #done(id: number, value: KeepResults[KeepOrder['ask']]): void {
    this.#post({ type: 'done', id, value });
  }
}
