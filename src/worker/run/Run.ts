import type { ClusterCommand, RecordedCommand, Stamp } from '../../engine/api/ClusterCommand.ts';
import type { ClusterConfig, OnProgress } from '../../engine/api/ClusterConfig.ts';
import type { ClusterKeyframe } from '../../engine/Cluster.ts';
import { Cluster } from '../../engine/Cluster.ts';
import type { PastRow } from '../../protocol/rows.ts';
import { CallLog } from '../simulated/CallLog.ts';
import { isChange } from '../../protocol/isChange.ts';
import { lastChange } from './lastChange.ts';
import type { CommandNotes } from './newReads.ts';
import { newReads } from './newReads.ts';
import type { Bookmark } from './past/Bookmark.ts';
import { rewindCallRecords, startCallRecords } from '../simulated/callRecords.ts';
import { userRequestsOf } from '../simulated/UserRequests.ts';
import { keyframeBefore, nearestKeyframe } from './past/Bookmark.ts';
import type { Branch, KeyframeAt } from './past/Branch.ts';
import { before } from './past/Branch.ts';
import { copyTrace } from './past/copyTrace.ts';
import type { KeyframePolicy } from './past/KeyframePolicy.ts';
import { keyframePolicy } from './past/KeyframePolicy.ts';
import type { Moment, RunRecord } from './past/RunRecord.ts';
import { branchOf, branchRecord } from './past/RunRecord.ts';
import { thinSpans } from './past/thinned.ts';
import { RecentCalls } from '../simulated/RecentCalls.ts';
import { openPreset } from '../../engine/preset/openPreset.ts';
import { asForeign, translationOf } from './versions/foreignCommands.ts';
import { continueFrom } from './versions/continueFrom.ts';

/** Branches that are kept beside the present one. */
const BRANCHES_MAX = 5;

/** A seek can leave a keyframe this long before its target, for further steps back, µs. */
const LEAD_US = 3_000_000;

/** A request this shortly before the end of a shared run may be what its sender wants to show, µs. */
const RECENT_US = 30e6;

/** Where a run continues from. */
export interface Origin {
  readonly cluster: ClusterKeyframe;
  readonly commands: readonly RecordedCommand[];
}

/** Moves a cluster on, and reads it after each step. */
interface Recorder {
  step(until: number): boolean;
  idleUntil(until: number): void;
  command(command: ClusterCommand): number;
}

function started(config: ClusterConfig, progress: OnProgress | undefined): Cluster {
  if (config.preset) return openPreset(config, progress);
  const cluster = new Cluster(config);
  cluster.boot();
  return cluster;
}

/**
 * A cluster and its history. Records every command with its moment and stores keyframes; a seek
 * loads a keyframe and replays from there. In the past the cluster replays the recording; a new
 * command there starts a branch, and the old future is kept.
 */
export class Run {
  readonly cluster: Cluster;
  /** While false, no keyframes are made. After `dropPast` such a run cannot seek or be recorded. */
  keepsKeyframes = true;
  /** Requests before this time belong to an earlier visit and are not drawn. A seek resets it. */
  restoredAt = 0;
  /** Takes the steps and commands of a run that only goes forward. */
  recorder: Recorder | undefined;
  /** Converts new commands, because they come from a lecture of an earlier release. */
  convert = (command: ClusterCommand): ClusterCommand => command;
  readonly #policy: KeyframePolicy;
  #branch: Branch;
  #others: Branch[] = [];
  readonly #bookmarks: Bookmark[] = [];
  #ids = 0;
  /** Index of the next recorded command; equals their count at the head. */
  #next = 0;
  #keyframeAt = 0;
  /** Virtual time at which an extra keyframe is due. */
  #extraAt = Infinity;
  #version = 0;
  /** Commands are replayed by time, because their step numbers are from another engine. */
  #byTime = false;

  /** Boots a cluster, or continues from a keyframe made elsewhere: the past before it is gone. */
  constructor(config: ClusterConfig, from?: Origin, progress?: OnProgress) {
    this.#policy = keyframePolicy(config);
    this.cluster = from ? new Cluster(config) : started(config, progress);
    if (from) continueFrom(this.cluster, from.cluster);
    startCallRecords(this.cluster);
    const until = this.stamp();
    const commands = [...(from?.commands ?? [])];
    this.#next = commands.length;
    this.#branch = { id: 0, parent: -1, from: until.at, commands, keyframes: [], until };
    this.keep();
  }

  /** Restores a run at the newest keyframe before its moment; `goTo` replays the rest. */
  static from(r: RunRecord, progress?: OnProgress): Run {
    const branches = r.branches.map(branchOf);
    const open = branches.pop()!;
    const { commands } = r.moment;
    const isBefore = (k: KeyframeAt): boolean =>
      !before(r.moment, k.stamp) && k.commands <= commands;
    // Copy it, because each read of a stored keyframe's cluster decodes it again.
    const stored = open.keyframes.findLast(isBefore) ?? open.keyframes[0];
    const frame = stored && { ...stored };
    const run = new Run(r.config, frame && { cluster: frame.cluster, commands: [] }, progress);
    if (!frame) for (const b of [...branches, open]) b.keyframes = run.#branch.keyframes;
    run.#branch = open;
    run.#others = branches;
    run.#ids = r.ids;
    run.#byTime = r.byTime;
    if (frame) run.#load(frame);
    return run;
  }

  /**
   * Returns the run as plain data, with a keyframe at its end and the other `wanted` ones, if the
   * policy records keyframes.
   */
  record(wanted: (k: KeyframeAt) => boolean): RunRecord {
    const { config } = this.cluster;
    const { recorded } = this.#policy;
    this.advanceHead();
    if (recorded) {
      if (!this.inPast) this.keep();
      // Saving completes the keyframes that are still open.
      this.cluster.save();
    }
    const last = this.#branch.keyframes.at(-1);
    const branches = [...this.#others, this.#branch].map((b) =>
      branchRecord(b, (k) => recorded && (k === last || k === b.keyframes[0] || wanted(k))),
    );
    return { config, ids: this.#ids, branches, moment: this.moment(), byTime: this.#byTime };
  }

  /** Returns the run's position in its branch. */
  moment(): Moment {
    return { ...this.stamp(), commands: this.#next };
  }

  /** Commands of the present branch from the n-th on. */
  commandsFrom(n: number): readonly RecordedCommand[] {
    return this.#branch.commands.slice(n);
  }

  /**
   * Replays steps and commands exactly up to a later moment of this branch, or until `enough`
   * returns true. Returns whether the moment was reached.
   */
  goTo(m: Moment, enough: () => boolean): boolean {
    const { sim } = this.cluster;
    const { commands } = this.#branch;
    this.restoredAt = m.at;
    while (!enough()) {
      const next = this.#next < m.commands ? commands[this.#next] : undefined;
      if (next && this.#due(next)) this.#do(next);
      else if (this.#byTime ? !sim.step(m.at) : sim.steps >= m.step || !sim.step(m.at)) {
        if (next) {
          this.#do(next);
          continue;
        }
        sim.idleUntil(m.at);
        this.advanceHead();
        return true;
      } else this.#keepIfDue();
    }
    return false;
  }

  /** Increases when branches change, so that the history is sent to the page again. */
  get version(): number {
    return this.#version;
  }

  /** Commands of this run up to now. */
  get commands(): readonly RecordedCommand[] {
    return this.#branch.commands.slice(0, this.#next);
  }

  /** Returns the command of this branch that has a root. */
  commandOf(root: number): RecordedCommand | undefined {
    return this.#branch.commands.findLast((c) => c.seq + 1 === root);
  }

  /** Returns the exact moment. */
  stamp(): Stamp {
    const { now, seq, steps } = this.cluster.sim;
    return { at: now, seq, step: steps };
  }

  /** Is true when the current moment is before the end of this branch. */
  get inPast(): boolean {
    return before(this.stamp(), this.#branch.until);
  }

  /**
   * Runs the next step up to a time, including recorded commands that are due. Returns false when
   * there is none; the clock then stays at the last step. Of the events at exactly that time, it
   * runs none after `lastStep`.
   */
  step(until: number, lastStep = Infinity): boolean {
    const { sim } = this.cluster;
    if (this.#next < this.#branch.commands.length && !this.#repeat(until)) return false;
    if (sim.steps >= lastStep && sim.queue.peekAt() >= until) return false;
    if (!(this.recorder ?? sim).step(until)) return false;
    this.#keepIfDue();
    return true;
  }

  /** Makes the periodic keyframes, and the one before the target of a seek. */
  #keepIfDue(): void {
    if (this.#gapsPassed() >= 1 && (this.#policy.keepsInPast || !this.inPast)) this.keep();
    if (this.cluster.sim.now < this.#extraAt) return;
    this.#extraAt = Infinity;
    this.#keepExtra();
  }

  #keepExtra(): void {
    if (this.#policy.wantsExtra(this.#gapsPassed())) this.keep();
  }

  /** Returns the steps since the last keyframe, in units of the policy's gap. */
  #gapsPassed(): number {
    const { steps, actors } = this.cluster.sim;
    return (steps - this.#keyframeAt) / this.#policy.gap(actors.length);
  }

  /** Undo seeks to 1 µs before a change. Makes a keyframe for it and lets this time pass. */
  #prepareUndo(): void {
    const { sim } = this.cluster;
    sim.runUntil(sim.now);
    this.#keepExtra();
    sim.runUntil(sim.now + 1);
  }

  /** Advances the clock to a time before which nothing is scheduled. */
  idleUntil(until: number): void {
    (this.recorder ?? this.cluster.sim).idleUntil(until);
  }

  /** Executes a command and returns its root. In the past this starts a branch. */
  command(given: ClusterCommand, { continues, reads }: CommandNotes = {}): number {
    const command = this.convert(given);
    this.leavePast();
    if (this.#policy.preparesUndo(command)) this.#prepareUndo();
    const { commands } = this.#branch;
    const own = reads && { reads: newReads(reads, command, commands) };
    commands.push({ command, ...this.stamp(), ...(continues && { continues }), ...own });
    this.#next++;
    if (command.do === 'load') userRequestsOf(this.cluster);
    const root = (this.recorder ?? this.cluster).command(command);
    this.#branch.until = this.stamp();
    return root;
  }

  /** In the past, starts a branch without the recorded future. */
  leavePast(): void {
    if (this.inPast) this.#fork(this.stamp());
  }

  /** Extends the branch to the current moment. Call it before reading `inPast` from outside. */
  advanceHead(): void {
    const stamp = this.stamp();
    if (before(this.#branch.until, stamp)) this.#branch.until = stamp;
  }

  /** Forgets the commands and keyframes before now and returns these commands. For endless runs. */
  dropPast(): readonly RecordedCommand[] {
    const dropped = this.#branch.commands.splice(0);
    this.#next = 0;
    this.#branch.keyframes = [];
    this.keep();
    return dropped;
  }

  /** Stores a keyframe of the current moment. */
  keep(): void {
    const stamp = this.stamp();
    this.advanceHead();
    this.#keyframeAt = stamp.step;
    const old = this.#branch.keyframes;
    if (!this.keepsKeyframes || this.#policy.covers(old, stamp)) return;
    this.#branch.keyframes = this.#policy.add(old, this.#keyframe(stamp), lastChange(this));
    for (const b of this.#others) b.keyframes = this.#policy.ofOtherBranch(b.keyframes);
  }

  #keyframe(stamp: Stamp): KeyframeAt {
    const marks = this.cluster.sim.trace.marks();
    const calls = CallLog.of(this.cluster).save();
    return { stamp, cluster: this.cluster.keyframe(), marks, calls, commands: this.#next };
  }

  /** Returns the current moment, and keeps it so that `withPastUntil` needs no replay to reach it. */
  bookmark(): Moment {
    const hasRecentCalls = RecentCalls.of(this.cluster).all().length > 0;
    this.#bookmarks.push({ ...this.#keyframe(this.stamp()), hasRecentCalls });
    return this.moment();
  }

  /**
   * Loads the newest keyframe at or before a time; further steps replay the rest. A run with few
   * keyframes continues from its current moment when that is nearer.
   */
  seek(at: number, branch: number | undefined): boolean {
    const to = this.#find(branch ?? this.#branch.id);
    const frame = to && keyframeBefore(to, at, !this.#policy.seeksFromNow);
    if (!to || !frame) return false;
    if (!this.inPast) this.keep();
    const { sim } = this.cluster;
    const isNearer =
      to === this.#branch && this.inPast && frame.stamp.at <= sim.now && sim.now < at;
    this.#leave(to);
    if (this.#policy.seeksFromNow && isNearer) this.#version++;
    else this.#load(frame);
    this.#extraAt = at - LEAD_US;
    this.restoredAt = 0;
    return true;
  }

  /** Loads the newest keyframe after a fault and drops everything after it. */
  recover(): void {
    const frame = this.#branch.keyframes.at(-1)!;
    this.#branch.commands.length = frame.commands;
    this.#branch.until = frame.stamp;
    this.#load(frame);
  }

  /**
   * Returns a copy at the present moment, or at the newest keyframe before a time. Its steps replay
   * the recorded commands. Undefined for a preset, which is too large to copy.
   */
  copy(earlierThan?: number): Run | undefined {
    if (this.cluster.config.preset) return undefined;
    // Saving also completes the keyframes that are still open.
    const now = { cluster: this.cluster.save(), commands: this.#next };
    const { keyframes, commands } = this.#branch;
    const frame =
      earlierThan === undefined ? now : keyframes.findLast((k) => k.stamp.at < earlierThan);
    return frame && this.#copyOf(frame.cluster, commands.slice(frame.commands));
  }

  /**
   * Returns a copy at the newest keyframe up to a time, or at the first. Its steps replay the
   * recorded commands before the first that `ends` accepts.
   */
  copyUntil(at: number, ends: (c: RecordedCommand) => boolean): Run {
    this.cluster.save();
    const { keyframes, commands } = this.#branch;
    const frame = keyframes.findLast((k) => k.stamp.at <= at) ?? keyframes[0]!;
    const end = commands.findIndex(ends);
    return this.#copyOf(frame.cluster, commands.slice(frame.commands, end < 0 ? undefined : end));
  }

  /**
   * Returns an independent run with this one's past up to `end`, at a keyframe shortly before a time.
   * It has nothing of what happened after `end`.
   */
  withPastUntil({ commands: count, ...until }: Moment, at: number): Run {
    // Saving completes the keyframes that are still open.
    this.cluster.save();
    const isPast = (k: KeyframeAt): boolean => !before(until, k.stamp) && k.commands <= count;
    const periodic = this.#branch.keyframes.filter(isPast);
    const { trace } = this.cluster.sim;
    const frame = nearestKeyframe(periodic, this.#bookmarks.filter(isPast), at, trace);
    const keyframes = [...new Set([...periodic, frame])].sort(
      (a, b) => a.stamp.step - b.stamp.step,
    );
    const run = new Run(this.cluster.config, { cluster: frame.cluster, commands: [] });
    const commands = this.#branch.commands.slice(0, count);
    run.#branch = { ...this.#branch, commands, keyframes, until };
    run.#next = frame.commands;
    copyTrace(trace, run.cluster.sim.trace, frame.marks);
    CallLog.of(run.cluster).load(frame.calls);
    return run;
  }

  #copyOf(cluster: ClusterKeyframe, commands: readonly RecordedCommand[]): Run {
    const copy = new Run(this.cluster.config, { cluster, commands: [] });
    copy.keepsKeyframes = false;
    copy.cluster.sim.trace.level = 'caused';
    copy.repeat(commands, this.#branch.until);
    copy.#byTime = this.#byTime;
    return copy;
  }

  /** Virtual time of the newest keyframe. */
  get lastKeyframe(): number {
    return this.#branch.keyframes.at(-1)?.stamp.at ?? -1;
  }

  /**
   * Loads a recorded run's commands, which stepping then replays. `byTime` means that another
   * engine revision recorded them, so their step numbers and generated names may differ.
   */
  repeat(commands: readonly RecordedCommand[], until: Stamp, byTime = false): void {
    this.#branch.commands.push(...(byTime ? asForeign(commands) : commands));
    this.#branch.until = until;
    this.#byTime = byTime;
    this.restoredAt = until.at - RECENT_US;
  }

  /** Ends the branch here if a replay has reached its time: another engine may have taken more steps. */
  finishRepeat(): void {
    if (this.cluster.sim.now >= this.#branch.until.at) this.#branch.until = this.stamp();
    // A copy that was saved during the replay still has the other engine's end and commands.
    if (this.#byTime) this.#version++;
  }

  /** The counterparts that the commands of another engine have found, and what they have missed. */
  get translation() {
    return translationOf(this.#branch);
  }

  /** Whether another revision of the engine recorded some of the commands. */
  get isFromOtherEngine(): boolean {
    return this.#byTime;
  }

  /** Returns the time range and branches available for seeking. */
  past(): PastRow {
    const all = [...this.#others, this.#branch].sort((x, y) => x.id - y.id);
    const branches = all.map((b) => {
      const { id, parent, from, until, commands } = b;
      return { id, parent, from, until: until.at, commands: commands.length };
    });
    const from = this.#branch.keyframes[0]!.stamp.at;
    const { id, until, keyframes } = this.#branch;
    const thin = thinSpans(keyframes);
    return { branch: id, from, until: until.at, inPast: this.inPast, thin, branches };
  }

  /** Executes the recorded commands that are due. Returns false if the next is after `until`. */
  #repeat(until: number): boolean {
    const { commands } = this.#branch;
    for (let c = commands[this.#next]; c && this.#due(c); c = commands[this.#next]) {
      if (c.at > until) return false;
      this.#do(c);
    }
    return true;
  }

  /** Executes the next recorded command. */
  #do(c: RecordedCommand): void {
    const { sim } = this.cluster;
    if (sim.now < c.at && isChange(c.command)) this.#keepExtra();
    sim.idleUntil(c.at);
    const { foreign, ...own } = c;
    const command = foreign ? this.cluster.translate(c, this.translation) : c.command;
    // From now on it is a command of this run, which seeks and new links repeat as it is.
    if (foreign) this.#branch.commands[this.#next] = { ...own, command, ...this.stamp() };
    this.#next++;
    if (this.cluster.refusal(command) !== undefined) return;
    if (command.do === 'load') userRequestsOf(this.cluster);
    const ticket = this.cluster.command(command);
    if (foreign && command.do === 'open') this.translation.tickets.set(c.seq + 1, ticket);
  }

  #due(c: RecordedCommand): boolean {
    const { sim } = this.cluster;
    return this.#byTime ? c.at < sim.queue.peekAt() : c.step <= sim.steps;
  }

  #fork(stamp: Stamp): void {
    const old = this.#branch;
    this.#others.push(old);
    if (this.#others.length > BRANCHES_MAX) this.#others.shift();
    this.#branch = {
      id: ++this.#ids,
      parent: old.id,
      from: stamp.at,
      commands: old.commands.slice(0, this.#next),
      keyframes: old.keyframes.filter((k) => !before(stamp, k.stamp)),
      until: stamp,
    };
    this.#version++;
  }

  #find(id: number): Branch | undefined {
    return id === this.#branch.id ? this.#branch : this.#others.find((b) => b.id === id);
  }

  #leave(to: Branch): void {
    if (to === this.#branch) return;
    this.#others = [...this.#others.filter((b) => b !== to), this.#branch];
    this.#branch = to;
  }

  #load(frame: KeyframeAt): void {
    continueFrom(this.cluster, frame.cluster);
    this.cluster.sim.trace.rewind(frame.marks);
    rewindCallRecords(this.cluster, frame.calls);
    this.cluster.sim.faults.length = 0;
    this.#next = frame.commands;
    this.#keyframeAt = frame.stamp.step;
    this.#version++;
  }
}
