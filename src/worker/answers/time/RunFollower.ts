import type { Cluster } from '../../../engine/Cluster.ts';
import { MINUTE } from '../../../engine/sim/time.ts';
import type { TimeAction } from '../../../protocol/overTime.ts';
import { Run } from '../../run/Run.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { beginSlice } from '../fork/beginSlice.ts';
import type { DrawnView, Follower } from './Follower.ts';
import type { KeptView } from './kept.ts';
import { dropReplay, keepReplay, keepView, keptReplays, keptView } from './kept.ts';
import { EFFECT_US } from './observe/ActionObserver.ts';
import { LIMITS } from './record/limits.ts';
import { Subject } from './record/Subject.ts';
import type { TimeLog } from './record/TimeLog.ts';
import { Replay } from './Replay.ts';
import type { ReplayPlan } from './replayPlan.ts';
import { pinnedPlan, replayPlan, startingActions } from './replayPlan.ts';

/** A snapshot has no earlier keyframes, so its past is replayed from the boot, if that is this near. */
const BOOT_REPLAY_US = 60 * MINUTE;

/** The most actions that are offered as beginnings. */
const STARTS_MAX = 6;

/** Progress stays below 1 until the last step. */
const UNFINISHED_MAX = 0.99;

function awaitsAction({ plan, recorder }: Replay): boolean {
  return (recorder?.lastActionAt ?? 0) < (plan.actionAt ?? 0);
}

/** Records a run on a copy: first its past, and then each step that the run has taken since. */
export class RunFollower implements Follower {
  readonly #run: Run;
  readonly #subject: string;
  readonly #since: number | undefined;
  /** The times of commands that turned out not to concern the Pods. */
  readonly #unrelated = new Set<number>();
  /** A replay from before this time does not lead to the run's state. */
  #exactFrom = 0;
  /** A picture whose view was kept needs none until the clock moves. */
  #replay: Replay | undefined;
  #kept: KeptView | undefined;

  constructor(run: Run, subject: string, since: number | undefined) {
    this.#run = run;
    this.#subject = subject;
    this.#since = since;
  }

  get position(): string {
    const { at, step, commands } = this.#run.moment();
    return [at, step, commands, this.#run.version].join();
  }

  advance(): number {
    const isOver = beginSlice();
    if (!this.#replay || this.#isOutdated(this.#replay)) {
      this.#unrelated.clear();
      this.#replay = this.#begin();
    }
    const replay = this.#replay;
    const { actionAt = 0, until = Infinity } = replay.plan;
    const isOnTrial = awaitsAction(replay);
    const end = replay.advance(this.#run, isOnTrial ? actionAt + EFFECT_US : until, isOver);
    if (this.log) keepReplay(replay);
    if (end === 'diverged') {
      dropReplay(replay);
      const { now } = this.#run.cluster.sim;
      const starts = [this.#run.past().from, this.#run.lastKeyframe];
      this.#exactFrom = starts.find((at) => at > replay.plan.from && at < now) ?? now;
      this.#replay = this.#begin();
    } else if (end === 'reached' && awaitsAction(replay)) {
      this.#unrelated.add(actionAt);
      this.#replay = this.#begin();
    } else if (end === 'reached' && !isOnTrial) return 1;
    return Math.min(UNFINISHED_MAX, this.#replay.progressIn(this.#run));
  }

  get log(): TimeLog | undefined {
    return this.#replay && !awaitsAction(this.#replay) ? this.#replay.recorder?.log : undefined;
  }

  get starts(): readonly TimeAction[] {
    const { cluster, commands } = this.#run;
    const subject = new Subject(storedObjects(cluster), this.#subject);
    const related = commands.filter(({ at }) => !this.#unrelated.has(at));
    return startingActions(subject, related).slice(-STARTS_MAX);
  }

  recall(): DrawnView | undefined {
    return keptView(this.#run, this.#picture);
  }

  keep(view: DrawnView): void {
    this.#kept = keepView(this.#run, this.#picture, view, this.#kept);
  }

  get #picture(): string {
    return `${this.#subject} ${this.#since}`;
  }

  #isOutdated(replay: Replay): boolean {
    const { plan, now } = replay;
    const present = this.#run.cluster.sim.now;
    if (!replay.isInPastOf(this.#run) || present < plan.from) return true;
    if (plan.until !== undefined) return this.#plan().until !== plan.until;
    // Beginning again is faster than catching up with a clock that has run this far ahead.
    return present - Math.max(now, plan.from) > LIMITS.us + MINUTE;
  }

  #plan(): ReplayPlan {
    const { cluster, commands } = this.#run;
    const { now, epoch } = cluster.sim;
    const subject = new Subject(storedObjects(cluster), this.#subject);
    const plan =
      this.#since === undefined
        ? replayPlan(
            subject,
            commands.filter(({ at }) => !this.#unrelated.has(at)),
          )
        : pinnedPlan(this.#since, now);
    const first = this.#run.past().from;
    const canBoot = (commands[0]?.at ?? first) < first && first - epoch < BOOT_REPLAY_US;
    const from = Math.min(now, Math.max(plan.from, this.#exactFrom, canBoot ? 0 : first));
    if (from <= (plan.actionAt ?? plan.from)) return { ...plan, from };
    const isCut = commands.some(({ at }) => at < from);
    return {
      from: Math.max(from, now - LIMITS.us),
      movesUntil: now,
      isPinned: plan.isPinned ?? false,
      isCut,
    };
  }

  #copyBefore(at: number): Cluster {
    const run = this.#run;
    if (at < run.past().from) return new Run(run.cluster.config).cluster;
    return (this.#exactFrom >= run.cluster.sim.now ? run.copy()! : run.copyUntil(at, () => true))
      .cluster;
  }

  #begin(): Replay {
    const run = this.#run;
    const plan = this.#plan();
    const kept = keptReplays(run, this.#subject);
    const { actionAt } = plan;
    if (actionAt !== undefined && kept.some((replay) => replay.hasIgnored(actionAt))) {
      this.#unrelated.add(actionAt);
      return this.#begin();
    }
    return (
      kept.find((replay) => replay.serves(plan, run)) ??
      new Replay(run, this.#copyBefore(plan.from), this.#subject, plan)
    );
  }
}
