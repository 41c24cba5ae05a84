import type { RecordedCommand, Stamp } from '../../../engine/api/ClusterCommand.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { Run } from '../../run/Run.ts';
import { EFFECT_US } from './observe/ActionObserver.ts';
import type { ReplayPlan } from './replayPlan.ts';
import { TimeRecorder } from './TimeRecorder.ts';

/** How a slice of a replay ended. A copy diverges if another release recorded the run. */
type SliceEnd = 'unfinished' | 'reached' | 'diverged';

/**
 * A copy of a cluster that repeats a run's commands, and is recorded from the start of a plan on.
 * It can go on in any run that has the same past.
 */
export class Replay {
  readonly plan: ReplayPlan;
  readonly subject: string;
  recorder: TimeRecorder | undefined;
  readonly #origin: WeakRef<Run>;
  readonly #copy: Cluster;
  readonly #began: number;
  /** The number of the run's commands that the copy has had, and the last of them. */
  #count: number;
  #last: RecordedCommand | undefined;

  constructor(run: Run, copy: Cluster, subject: string, plan: ReplayPlan) {
    this.plan = plan;
    this.#origin = new WeakRef(run);
    this.#copy = copy;
    this.subject = subject;
    const { sim, fabric } = copy;
    sim.trace.level = 'off';
    // Nobody reads the copy's logs of calls.
    fabric.listeners.length = 0;
    this.#began = sim.now;
    const { commands } = run;
    this.#count =
      commands.findLastIndex((c) => c.at < sim.now || (c.at === sim.now && c.seq < sim.seq)) + 1;
    this.#last = commands[this.#count - 1];
  }

  get now(): number {
    return this.#copy.sim.now;
  }

  /** The share of the time that has been replayed. */
  progressIn(run: Run): number {
    const until = this.plan.until ?? run.cluster.sim.now;
    return (this.now - this.#began) / Math.max(1, until - this.#began);
  }

  /** Is false after the run has gone to an earlier moment or to another branch. */
  isInPastOf(run: Run): boolean {
    const { sim } = this.#copy;
    const moment = run.moment();
    const next = this.#pending(run)[0] ?? moment;
    const isSameBranch =
      this.#count === 0
        ? this.#origin.deref() === run
        : run.commandsFrom(this.#count - 1)[0] === this.#last;
    return (
      isSameBranch && this.#count <= moment.commands && sim.steps <= next.step && sim.now <= next.at
    );
  }

  /** Returns whether it has run a command at a time, and seen that it did not concern the Pods. */
  hasIgnored(at: number): boolean {
    const isSeen = this.plan.from < at && at + EFFECT_US <= this.now;
    return isSeen && this.recorder !== undefined && this.recorder.lastActionAt < at;
  }

  /**
   * Returns whether it can take the place of a new replay. In its own run, one with another plan can too,
   * if it was open at the plan's action, or if neither has an action and it has reached the plan's time.
   */
  serves(plan: ReplayPlan, run: Run): boolean {
    if (equalJson(plan, this.plan)) return true;
    const isFixed = [plan, this.plan].some((each) => each.isPinned || each.until !== undefined);
    if (isFixed || this.#origin.deref() !== run || !this.recorder) return false;
    if (plan.actionAt !== undefined)
      return this.recorder.log.window.actions[0]?.at === plan.actionAt;
    return this.recorder.lastActionAt === 0 && this.plan.from <= plan.from && plan.from <= this.now;
  }

  /** Runs towards the run's moment, but not past a time, until `isOver` returns true. */
  advance(run: Run, until: number, isOver: () => boolean): SliceEnd {
    const copy = this.#copy;
    const stops: readonly (Stamp | RecordedCommand)[] = [...this.#pending(run), run.stamp()];
    for (const stop of stops) {
      if (!this.recorder && this.plan.from <= stop.at) {
        if (!this.#runTo(this.plan.from, stop.step, isOver)) return 'unfinished';
        this.recorder = new TimeRecorder(copy, this.subject, this.plan);
      }
      if (!this.#runTo(Math.min(stop.at, until), stop.step, isOver)) return 'unfinished';
      if (until < stop.at) break;
      if (copy.sim.seq !== stop.seq || copy.sim.now !== stop.at) return 'diverged';
      if (!('command' in stop)) break;
      if (copy.refusal(stop.command) === undefined) (this.recorder ?? copy).command(stop.command);
      this.#count++;
      this.#last = stop;
    }
    return 'reached';
  }

  #pending(run: Run): readonly RecordedCommand[] {
    return run.commandsFrom(this.#count).slice(0, Math.max(0, run.moment().commands - this.#count));
  }

  #runTo(at: number, step: number, isOver: () => boolean): boolean {
    const { sim } = this.#copy;
    const clock = this.recorder ?? sim;
    // The run itself has reported them.
    sim.faults.length = 0;
    while (sim.steps < step && clock.step(at)) if (isOver()) return false;
    clock.idleUntil(at);
    return true;
  }
}
