import type { StepFault } from '../engine/sim/StepFault.ts';
import { stoppingFault } from '../engine/sim/StepFault.ts';
import { isKeepOrder } from '../protocol/keeping.ts';
import { LEFT, type ToPage, type ToWorker } from '../protocol/messages.ts';
import type { Order, TrialOrder } from '../protocol/orders.ts';
import { isFast } from '../protocol/Pace.ts';
import type { ProfileOrder } from '../protocol/profiles.ts';
import type { Ask } from '../protocol/questions.ts';
import type { Asked } from './deferral.ts';
import { isDeferred, replaces } from './deferral.ts';
import { FrameSender } from './FrameSender.ts';
import { CALM_FRAME_MS, FAST_FRAME_MS, FRAME_MS, HASTY_FRAME_MS, restMs } from './frameTimes.ts';
import type { Goal } from './Goals.ts';
import { Goals } from './Goals.ts';
import { HiddenHosts } from './HiddenHosts.ts';
import type { Present } from './keep/Keeper.ts';
import { OpenRequests } from './OpenRequests.ts';
import { isLarge } from './simulated/isLarge.ts';
import { loadOf, Pacer } from './Pacer.ts';
import { checkRoom } from './run/presetLimits.ts';
import type { Profiles } from './run/profiles.ts';
import { profileOrder, switchProfile } from './run/profiles.ts';
import type { QUESTIONS } from './questions.ts';
import { errorText, Refusal } from './run/Refusal.ts';
import { restoredRun } from './run/restoredRun.ts';
import { Run } from './run/Run.ts';
import { decodeSnapshot } from './run/snapshot.ts';
import { type KnownBoots, TrialOrigins } from './run/TrialOrigins.ts';
import { withTolerantWebhooks } from './run/versions/tolerateWebhooks.ts';
import { startReplay } from './startReplay.ts';
import { SurvivedFaults } from './SurvivedFaults.ts';
import { openingProgress } from './run/openingProgress.ts';

/** Longest time the engine runs before the worker handles messages again, ms. */
const SLICE_MS = 4;

/** Progress is reported when reaching another moment takes longer than this, ms. */
const INSTANT_MS = 300;

/** Steps between two readings of the real clock. */
const LOOK_STEPS = 64;

/** Timeout in µs for stepping to a chain's next row, since the chain may have ended. */
const HOP_REACH_US = 600e6;

/** The clock runs this far without the worker's second download, µs. The build rehearses that span. */
const REHEARSED_US = 60e6;

/**
 * Hosts one run: advances its clock at the requested pace, in slices of a few milliseconds so that
 * a pause takes effect at once, responds to the page, and sends it frames of changes.
 */
export class Host {
  /** Spares tests their boots. A replay still boots, so that it is compared with a restored run. */
  boots: KnownBoots | undefined;
  readonly #post: (m: ToPage) => void;
  readonly #clock: () => number;
  readonly #pacer = new Pacer();
  readonly #goals: Goals;
  readonly #requests: OpenRequests;
  readonly #frames: FrameSender;
  readonly #hidden: HiddenHosts<Host>;
  #questions: typeof QUESTIONS | undefined;
  /** The virtual time at which the clock waits for the second download. */
  #horizon = Infinity;
  #profiles: Profiles = { open: 'lab', aside: new Map() };
  /** Messages deferred until the clock reaches the chosen moment, in order. */
  #later: Asked[] = [];
  #run: Run | undefined;
  /** Is set for the cluster of an experiment and for a hidden one, which are not drawn live. */
  #trials: TrialOrigins | undefined;
  #running = true;
  #crashed = false;
  readonly #survived = new SurvivedFaults((message) => this.#post({ type: 'survived', message }));

  /** Without `questions` it can only run a stored boot, until `complete` is called. */
  constructor(post: (m: ToPage) => void, clock: () => number, questions?: typeof QUESTIONS) {
    this.#post = post;
    this.#clock = clock;
    this.#requests = new OpenRequests(post, clock);
    this.#goals = new Goals((result) => {
      this.#requests.flush();
      post(result);
    });
    this.#frames = new FrameSender(post, clock);
    this.#questions = questions;
    const origins = new TrialOrigins(() => this.#run);
    this.#hidden = new HiddenHosts(post, (respond) => {
      const host = new Host(respond, clock, this.#questions);
      host.#trials = origins;
      host.boots = this.boots;
      return host;
    });
  }

  /** Is true once the worker's second download has loaded. */
  get isComplete(): boolean {
    return this.#questions !== undefined;
  }

  /** Takes the table of questions, with which the rest of the engine has arrived. */
  complete(questions: typeof QUESTIONS): void {
    this.#questions = questions;
    this.#horizon = Infinity;
    for (const host of this.#hidden.all) host.complete(questions);
  }

  /** The clusters to store in the browser. Is undefined while there is nothing to store. */
  get present(): Present | undefined {
    const run = this.#run;
    if (!run || this.#crashed || this.#goals.first?.way === 'seek') return undefined;
    return { run, profiles: this.#profiles, running: this.#running, pace: this.#pacer.pace };
  }

  get hasCrashed(): boolean {
    return this.#crashed;
  }

  /** Returns the run of a profile, open or not. */
  runOf(profile: string): Run | undefined {
    return profile === this.#profiles.open ? this.#run : this.#profiles.aside.get(profile);
  }

  /** Resumes stored clusters. */
  resume({ run, profiles, running, pace }: Present): void {
    this.#profiles = profiles;
    this.#running = running;
    this.#pacer.pace = pace;
    this.#begin(run);
  }

  /** Is true when work is pending and the next slice should run immediately. */
  get busy(): boolean {
    if (this.#hidden.all.some((host) => host.busy)) return true;
    if (!this.#run || this.#crashed) return false;
    if (this.#hurried) return true;
    return this.#running && this.#pacer.pace === 'max' && this.isComplete;
  }

  /**
   * Minimum time between frames, ms. It is longer while the page sends hundreds of requests in a
   * row, so that the page does not spend its time drawing.
   */
  get frameApart(): number {
    const { hasty, hastyAt } = this.#requests;
    if (hasty || this.#clock() - hastyAt < FRAME_MS) return HASTY_FRAME_MS;
    if (this.#isCalm) return CALM_FRAME_MS;
    return this.#running && isFast(this.#pacer.pace) ? FAST_FRAME_MS : FRAME_MS;
  }

  /** Is true while the clock follows real time. */
  get isRunning(): boolean {
    return this.#running && this.#run !== undefined && !this.#crashed;
  }

  /** Is true until the page has drawn the last frame. */
  get awaitsPage(): boolean {
    return this.#frames.underway > 0;
  }

  /** The real time of the next event in ms. The events of a calm cluster wait for the next frame. */
  get nextEventAt(): number {
    if (!this.isRunning || (this.#isCalm && !this.#pacer.isBehind)) return Infinity;
    return this.#pacer.nextEventAt(this.#run!.cluster.sim);
  }

  get #isCalm(): boolean {
    if (!this.isRunning || !this.#frames.isCalm || !this.#requests.isEmpty) return false;
    return !this.#goals.first && this.#pacer.speed(this.#run!.cluster.sim) <= 1;
  }

  /** Pause before the next slice in ms, which leaves the processor to a lagging page. */
  get rest(): number {
    return restMs(this.#frames.underway);
  }

  /** Is true for a goal, a hurried request, or a request that advances a paused clock. */
  get #hurried(): boolean {
    if (!this.#running && this.#requests.untaken) return false;
    if (this.#goals.first) return true;
    return this.#running ? this.#requests.hasty : this.#requests.urgent;
  }

  /** Handles a message from the page. */
  receive(m: ToWorker): void {
    if (this.#hidden.receive(m)) return;
    switch (m.type) {
      case 'pace':
        this.#pacer.pace = m.pace;
        return this.#restart();
      case 'play':
        if (m.pace !== undefined) this.#pacer.pace = m.pace;
        this.#running = true;
        // Rows that were not shown before a pause still hold the clock.
        return this.#pacer.waitsForStory ? undefined : this.#restart();
      case 'pause':
        this.#running = false;
        if (this.#run) this.#goals.stop(this.#run);
        return this.#arrive();
      case 'shown':
        this.#frames.stir();
        if (this.#pacer.waitsForStory) this.#pacer.skipTo(this.#clock());
        return this.#pacer.acknowledge(m.n);
      case 'traffic':
        this.#frames.traffic = m.background;
        this.#frames.isUnseen = m.isUnseen === true;
        return;
      case 'base':
        return this.#frames.renew();
      case 'drawn':
        return this.#frames.drawn();
      case 'taken':
        return this.#requests.taken(m.id);
      default:
        if (isDeferred(m, this.#goals.first)) this.#later.push(m);
        else this.#dispatch(m);
    }
  }

  #dispatch(m: Asked): void {
    if (m.type === 'order') this.#order(m.id, m.order);
    else if (m.type === 'cancel') this.#requests.cancel(m.id);
    else this.#requests.submit(m);
  }

  /** Handles the messages that were deferred until the chosen moment. */
  #arrive(): void {
    while (this.#later.length > 0 && !isDeferred(this.#later[0]!, this.#goals.first))
      this.#dispatch(this.#later.shift()!);
  }

  /** Runs one slice. Returns true when chain rows are pending and a frame is due at once. */
  slice(): boolean {
    // Hidden clusters wait while the open one is on its way to a moment.
    if (!this.#goals.first) this.#hidden.all.find((host) => host.busy)?.slice();
    const run = this.#run;
    if (!run || this.#crashed) return false;
    const now = this.#clock();
    const before = this.#pacer.waitsForStory;
    const { trace } = run.cluster.sim;
    const rows = trace.marks().caused;
    if (this.#hurried) this.#hurry(run, now);
    else if (this.#running) this.#advance(run, now);
    if (trace.marks().caused > rows) this.#frames.stir();
    this.#faults(run);
    this.#arrive();
    return !before && this.#pacer.waitsForStory;
  }

  /** Sends the page any changes. Returns false while it is still drawing the last frame. */
  frame(): boolean {
    if (this.#frames.underway > 0) return false;
    const run = this.#run;
    const goal = this.#goals.first;
    if (!run || this.#trials) return true;
    if (goal?.way !== 'seek') this.#frames.frame(run, this.#running, this.#pacer.pace);
    else if (this.#clock() - goal.since > INSTANT_MS) {
      this.#frames.progress(goal.from, run.cluster.sim.now, goal.until);
    }
    return true;
  }

  #restart(): void {
    this.#frames.stir();
    if (this.#run) this.#pacer.restart(this.#clock(), this.#run.cluster.sim);
  }

  /** Switches to another cluster or moment: resends the full state and ends open requests. */
  #begin(run: Run): void {
    this.#run = run;
    if (!this.isComplete) this.#horizon = run.cluster.sim.now + REHEARSED_US;
    this.#goals.fail('Left', LEFT);
    this.#requests.begin(run);
    if (!this.#trials) this.#frames.begin(run.cluster, !this.isComplete);
    this.#pacer.large = isLarge(run.cluster);
    this.#crashed = false;
    this.#restart();
  }

  /** Fails the deferred messages with `Left` when the cluster is replaced. */
  #drop(): void {
    for (const m of this.#later.splice(0)) {
      if (m.type === 'order') this.#post({ type: 'failed', id: m.id, code: 'Left', message: LEFT });
      else if (m.type !== 'cancel') this.#requests.refuse(m);
    }
  }

  #order(id: number, order: Order): void {
    if (replaces(order)) this.#drop();
    try {
      const value = this.#do(id, order);
      if (value !== PENDING) this.#post({ type: 'done', id, value });
    } catch (error) {
      const code = error instanceof Refusal ? error.code : 'InternalError';
      const message = error instanceof Refusal ? error.message : errorText(error);
      this.#post({ type: 'failed', id, code, message });
    }
  }

  #do(id: number, o: Order): unknown {
    if (isKeepOrder(o)) throw new Refusal('BadArgument', `${o.ask} is no order to a cluster`);
    if (o.ask === 'start') return this.#start(id, o);
    if (o.ask === 'startTrial') return this.#startTrial(o);
    if (o.ask === 'restore') return this.#restore(o.bytes);
    const run = this.#run;
    if (!run) throw new Refusal('NotReady', 'no cluster was started');
    const { sim } = run.cluster;
    switch (o.ask) {
      case 'advance':
        return this.#goal({
          id,
          until: sim.now + o.us,
          left: 1,
          of: 'time',
          untilResponse: o.untilResponse,
        });
      case 'step':
        this.#running = false;
        return this.#step(run, id, o.n, o.of ?? 'event');
      case 'command':
        return this.#requests.resultOf(id, o, this.#command(run, o)) ?? PENDING;
      case 'seek':
        return this.#seek(run, id, o);
      case 'convertCommands':
        return void (run.convert = withTolerantWebhooks);
      case 'bookmark':
        return run.bookmark();
      case 'showHidden':
        return this.#showHidden(run, id, o);
      case 'endHidden':
        return this.#hidden.delete(o.hidden);
      case 'dropPast':
        return this.#begin(
          new Run(run.cluster.config, { cluster: run.cluster.save(), commands: run.commands }),
        );
      case 'recover':
        run.recover();
        this.#running = false;
        return this.#begin(run);
      case 'profiles':
      case 'openProfile':
      case 'startProfile':
      case 'renewProfile':
      case 'holdCluster':
      case 'openHeld':
      case 'deleteProfile':
        return this.#profile(run, o);
      default:
        return this.#answer(run, o);
    }
  }

  #answer(run: Run, order: Ask): unknown {
    if (!this.#questions || !Object.hasOwn(this.#questions, order.ask))
      throw new Refusal('BadArgument', `unknown question ${order.ask}`);
    const answer: (run: Run, question: never) => unknown = this.#questions[order.ask];
    return answer(run, order as never);
  }

  #start(id: number, o: Extract<Order, { ask: 'start' }>): unknown {
    const config = o.input?.config ?? o.config;
    checkRoom(config, this.#profiles.aside);
    const known = o.input ? undefined : this.boots?.(config);
    const origin = o.booted ? decodeSnapshot(o.booted) : known;
    const run = new Run(config, origin, openingProgress(this.#post));
    run.cluster.sim.trace.level = 'all';
    this.#running = o.paused !== true && !o.input;
    if (o.pace !== undefined) this.#pacer.pace = o.pace;
    this.#begin(run);
    return o.input && this.#goal({ id, ...startReplay(run, o.input, o) });
  }

  #startTrial(order: TrialOrder): void {
    this.#trials ??= new TrialOrigins();
    this.#running = false;
    this.#begin(this.#trials.start(order, this.boots));
  }

  #profile(run: Run, o: ProfileOrder): unknown {
    const done = profileOrder(this.#profiles, run, o);
    if ('refusal' in done) throw new Refusal('BadArgument', done.refusal);
    if ('rows' in done) return done.rows;
    return this.#begin(done.run);
  }

  #restore(bytes: Uint8Array): unknown {
    const { run, changed } = restoredRun(bytes);
    this.#running = false;
    this.#begin(run);
    return changed;
  }

  #showHidden(open: Run, id: number, o: Extract<Order, { ask: 'showHidden' }>): unknown {
    const run = this.#hidden.get(o.hidden).#run!.withPastUntil(o.end, o.at);
    switchProfile(this.#profiles, open, o.profile);
    this.#running = false;
    this.#begin(run);
    // Even a keyframe of that very time may have events and commands left.
    return this.#goal({
      id,
      until: o.at,
      left: 1,
      of: 'time',
      answer: () => undefined,
      way: 'seek',
    });
  }

  #seek(run: Run, id: number, { at, branch, undo }: Extract<Order, { ask: 'seek' }>): unknown {
    if (!run.seek(at, branch)) throw new Refusal('NotFound', `no branch ${branch}`);
    this.#running = false;
    this.#begin(run);
    const answer = (): void => (undo ? run.leavePast() : undefined);
    if (run.cluster.sim.now >= at) return answer();
    return this.#goal({ id, until: at, left: 1, of: 'time', answer, way: 'seek' });
  }

  #step(run: Run, id: number, left: number, of: 'event' | 'hop'): typeof PENDING {
    const until = of === 'hop' ? run.cluster.sim.now + HOP_REACH_US : Infinity;
    return this.#goal({ id, until, left, of });
  }

  #goal(goal: Omit<Goal, 'since' | 'from'>): typeof PENDING {
    this.#goals.add({ ...goal, since: this.#clock(), from: this.#run!.cluster.sim.now });
    return PENDING;
  }

  #command(run: Run, { command, ...notes }: Extract<Order, { ask: 'command' }>): number {
    const refusal = run.cluster.refusal(command);
    if (refusal !== undefined) throw new Refusal('BadArgument', refusal);
    const root = run.command(command, notes);
    this.#frames.stir();
    this.#pacer.look(this.#clock(), run.cluster.sim);
    return root;
  }

  /** Advances the clock at the user's pace. */
  #advance(run: Run, started: number): void {
    const { sim } = run.cluster;
    this.#pacer.look(started, sim);
    this.#pacer.load = loadOf(run.cluster);
    const sleepMs = this.#isCalm ? CALM_FRAME_MS : 0;
    const until = Math.min(this.#pacer.until(started, sim, sleepMs), this.#horizon);
    if (until === -Infinity) return;
    let n = 0;
    let stopped = false;
    while (!stopped && run.step(until)) {
      stopped = this.#pacer.look(started, sim) || stoppingFault(sim.faults) !== undefined;
      if ((++n & (LOOK_STEPS - 1)) === 0 && this.#clock() - started > SLICE_MS) stopped = true;
    }
    if (!stopped && until !== Infinity) run.idleUntil(until);
    this.#pacer.ran(until, sim);
  }

  /** Advances the clock at full speed, exactly until the goal or response is reached. */
  #hurry(run: Run, started: number): void {
    const { sim } = run.cluster;
    // After a read in the middle of a story, the clock goes on waiting for the story's captions.
    const keepsWaiting = this.#running && !this.#goals.first && this.#pacer.waitsForStory;
    let n = 0;
    while (this.#hurried) {
      const goal = this.#goals.first;
      const rows = sim.trace.marks().caused;
      const { received } = this.#requests;
      const stepped = run.step(goal?.until ?? Infinity, goal?.lastStep);
      const byStory = goal?.of === 'hop' && this.#pacer.pace === 'story';
      const made = byStory ? this.#pacer.look(started, sim) : sim.trace.marks().caused > rows;
      const haveChainsEnded = sim.caused === 0 && !this.#requests.calling;
      const hop = made || (haveChainsEnded && !(byStory && this.#pacer.awaitsFault(sim)));
      if (goal && this.#goals.progress(run, stepped, hop)) this.#frames.repeat();
      else if (goal?.untilResponse && this.#requests.received > received) this.#goals.stop(run);
      else if (!goal && !stepped) break;
      if (stoppingFault(sim.faults)) break;
      if ((++n & (LOOK_STEPS - 1)) === 0 && this.#clock() - started > SLICE_MS) break;
    }
    if (keepsWaiting) this.#pacer.look(started, sim);
    else this.#restart();
  }

  #faults(run: Run): void {
    const faults = run.cluster.sim.faults.splice(0);
    if (faults.length === 0) return;
    const describe = ({ event, error }: StepFault): string =>
      `${run.cluster.sim.actor(event.to).name} ${event.what}: ${errorText(error)}`;
    this.#survived.take(faults, describe);
    const fault = stoppingFault(faults);
    if (!fault) return;
    this.#crashed = true;
    this.#running = false;
    this.#goals.fail('Crashed', errorText(fault.error));
    this.#post({ type: 'crash', message: describe(fault), keyframe: run.lastKeyframe });
    // No page recovers such a cluster, so its requests would wait forever.
    if (this.#trials) this.#requests.begin(run);
  }
}

const PENDING = Symbol('pending');
