import type { ClusterCommand, RecordedCommand, Stamp } from '../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import type { ClusterKeyframe } from '../engine/Cluster.ts';
import { Cluster } from '../engine/Cluster.ts';
import type { PastRow } from '../protocol/rows.ts';
import type { Branch, KeyframeAt } from './past/Branch.ts';
import { before } from './past/Branch.ts';
import type { Moment, RunRecord } from './past/RunRecord.ts';
import { branchOf, branchRecord } from './past/RunRecord.ts';
import { GAP_STEPS, thinned, thinSpans } from './past/thinned.ts';

/**
 * Steps from one keyframe to the next. Each process that takes a step meanwhile is copied once, so
 * that there are more steps where there are more processes.
 */
export function keyframeSteps(processes: number): number {
  return Math.min(GAP_STEPS, Math.max(20_000, 6 * processes));
}

/** Branches that are kept beside the present one. */
const BRANCHES_MAX = 5;

/** Where a run continues from. */
export interface Origin {
  readonly cluster: ClusterKeyframe;
  readonly commands: readonly RecordedCommand[];
}

/**
 * A cluster and its past: every command is recorded with its moment, keyframes are kept, a seek is
 * a keyframe and a replay. Within the past the cluster repeats what was; a command there begins a
 * branch, and the old future is kept.
 */
export class Run {
  readonly cluster: Cluster;
  #branch: Branch;
  #others: Branch[] = [];
  #ids = 0;
  /** Index of the next recorded command; at the head: how many there are. */
  #next = 0;
  #keyframeAt = 0;
  #version = 0;
  /** Commands are repeated at their times: their steps are those of another engine. */
  #byTime = false;
  #divergedAt = -1;

  /** Boots a cluster, or continues from a keyframe made elsewhere: the past before it is gone. */
  constructor(config: ClusterConfig, from?: Origin) {
    this.cluster = new Cluster(config);
    if (from) this.#continue(from.cluster);
    else this.cluster.boot();
    const until = this.stamp();
    const commands = [...(from?.commands ?? [])];
    this.#next = commands.length;
    this.#branch = { id: 0, parent: -1, from: until.at, commands, keyframes: [], until };
    this.keep();
  }

  /** A run with its past, at the newest keyframe before its moment; `goTo` leads on to that. */
  static from(r: RunRecord): Run {
    const branches = r.branches.map(branchOf);
    const open = branches.pop()!;
    const { commands } = r.moment;
    const isBefore = (k: KeyframeAt): boolean =>
      !before(r.moment, k.stamp) && k.commands <= commands;
    // A copy: reading the cluster of a stored keyframe makes it.
    const frame = { ...(open.keyframes.findLast(isBefore) ?? open.keyframes[0]!) };
    const run = new Run(r.config, { cluster: frame.cluster, commands: [] });
    run.#branch = open;
    run.#others = branches;
    run.#ids = r.ids;
    run.#byTime = r.byTime;
    run.#load(frame);
    return run;
  }

  /**
   * This run with its past, as plain data. There is always a keyframe at its end; of the others
   * those that are wanted.
   */
  record(wanted: (k: KeyframeAt) => boolean): RunRecord {
    if (!this.inPast) this.keep();
    // Keyframes are whole only when nothing of them is open.
    this.cluster.save();
    const last = this.#branch.keyframes.at(-1);
    const branches = [...this.#others, this.#branch].map((b) =>
      branchRecord(b, (k) => k === last || k === b.keyframes[0] || wanted(k)),
    );
    const { config } = this.cluster;
    return { config, ids: this.#ids, branches, moment: this.moment(), byTime: this.#byTime };
  }

  /** Where the run stands in its branch. */
  moment(): Moment {
    return { ...this.stamp(), commands: this.#next };
  }

  /** Commands of the present branch from the n-th on. */
  commandsFrom(n: number): readonly RecordedCommand[] {
    return this.#branch.commands.slice(n);
  }

  /**
   * Repeats steps and commands until a later moment of this branch, exactly, or until there was
   * enough. Returns whether it stands there.
   */
  goTo(m: Moment, enough: () => boolean): boolean {
    const { sim } = this.cluster;
    const { commands } = this.#branch;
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
      }
    }
    return false;
  }

  /** Loads a keyframe made elsewhere. Processes with parts that it lacks start anew. */
  #continue(from: ClusterKeyframe): void {
    const { sim } = this.cluster;
    for (const actor of this.cluster.load(from)) {
      if (!actor.up) continue;
      sim.stop(actor, 'term');
      sim.start(actor);
    }
  }

  /** Grows when branches change: the page is then told of the past. */
  get version(): number {
    return this.#version;
  }

  /** Commands of this run up to now. */
  get commands(): readonly RecordedCommand[] {
    return this.#branch.commands.slice(0, this.#next);
  }

  /** The exact moment. */
  stamp(): Stamp {
    const { now, seq, steps } = this.cluster.sim;
    return { at: now, seq, step: steps };
  }

  /** The cluster stands before the end of what this branch has seen. */
  get inPast(): boolean {
    return before(this.stamp(), this.#branch.until);
  }

  /**
   * Takes the next step up to a time, and the recorded commands on the way. False when there is
   * none; the clock then stands at the last step.
   */
  step(until: number): boolean {
    const { sim } = this.cluster;
    if (this.#next < this.#branch.commands.length && !this.#repeat(until)) return false;
    if (!sim.step(until)) return false;
    const due = sim.steps - this.#keyframeAt >= keyframeSteps(sim.actors.length);
    if (due && !this.inPast) this.keep();
    return true;
  }

  /** Lets the clock stand at a time before which nothing happens. */
  idleUntil(until: number): void {
    this.cluster.sim.idleUntil(until);
  }

  /** Does a command now. In the past this begins a branch. Answers its root. */
  command(command: ClusterCommand): number {
    const stamp = this.stamp();
    if (this.inPast) this.#fork(stamp);
    this.#branch.commands.push({ ...stamp, command });
    this.#next++;
    const root = this.cluster.command(command);
    this.#branch.until = this.stamp();
    return root;
  }

  /** Notes that the run has come so far; call it before looking at `inPast` from outside. */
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
    const last = this.#branch.keyframes.at(-1);
    if (last && !before(last.stamp, stamp)) return;
    const marks = this.cluster.sim.trace.marks();
    const cluster = this.cluster.keyframe();
    const all = [...this.#branch.keyframes, { stamp, cluster, marks, commands: this.#next }];
    this.#branch.keyframes = thinned(all);
  }

  /** Goes to the newest keyframe at or before a time; stepping on repeats the rest. */
  seek(at: number, branch: number | undefined): boolean {
    const to = this.#find(branch ?? this.#branch.id);
    const frame = to?.keyframes.findLast((k) => k.stamp.at <= at) ?? to?.keyframes[0];
    if (!to || !frame) return false;
    if (!this.inPast) this.keep();
    this.#leave(to);
    this.#load(frame);
    return true;
  }

  /** Goes to the newest keyframe before now: after a fault. What came after it is dropped. */
  recover(): void {
    const frame = this.#branch.keyframes.at(-1)!;
    this.#branch.commands.length = frame.commands;
    this.#branch.until = frame.stamp;
    this.#load(frame);
  }

  /** Virtual time of the newest keyframe. */
  get lastKeyframe(): number {
    return this.#branch.keyframes.at(-1)?.stamp.at ?? -1;
  }

  /**
   * Takes a recorded run's commands; stepping repeats it. `byTime`: another revision of the engine
   * recorded them, whose steps may not be ours.
   */
  repeat(commands: readonly RecordedCommand[], until: Stamp, byTime = false): void {
    this.#branch.commands.push(...commands);
    this.#branch.until = until;
    this.#byTime = byTime;
  }

  /** Virtual time of the first repeated command before which this run went otherwise; or -1. */
  get divergedAt(): number {
    return this.#divergedAt;
  }

  /** What can be sought. */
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

  /** Does recorded commands whose moment has come; false when the next comes after `until`. */
  #repeat(until: number): boolean {
    const { commands } = this.#branch;
    for (let c = commands[this.#next]; c && this.#due(c); c = commands[this.#next]) {
      if (c.at > until) return false;
      this.#do(c);
    }
    return true;
  }

  /** Does the next recorded command. */
  #do(c: RecordedCommand): void {
    const { sim } = this.cluster;
    sim.idleUntil(c.at);
    if (c.step !== sim.steps && this.#divergedAt < 0) this.#divergedAt = c.at;
    this.#next++;
    if (this.cluster.refusal(c.command) === undefined) this.cluster.command(c.command);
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
    this.#continue(frame.cluster);
    this.cluster.sim.trace.rewind(frame.marks);
    this.cluster.sim.faults.length = 0;
    this.#next = frame.commands;
    this.#keyframeAt = frame.stamp.step;
    this.#version++;
  }
}
