import type { Trace, TraceRow } from '../../../engine/sim/Trace.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Run } from '../../run/Run.ts';

/** Results that are kept for each probe. */
export const RESULTS_MAX = 12;

/** The longest span that is replayed for results that the trace has dropped. */
const REPLAY_MAX_US = 900 * SECOND;

/** A replay reads its trace at this interval, before rows are overwritten. */
const SLICE_US = 5 * SECOND;

interface ProbeResult {
  readonly at: number;
  readonly success: boolean;
}

const OF_RUN = new WeakMap<Run, ProbeHistory>();

/** Collects the last probe results of one Pod from the trace. It is not part of the cluster's state. */
export class ProbeHistory {
  readonly #uid: string;
  readonly #version: number;
  /** By `uid/container/type`. */
  readonly #results = new Map<string, ProbeResult[]>();
  #next = 0;

  private constructor(uid: string, version: number) {
    this.#uid = uid;
    this.#version = version;
  }

  /**
   * Returns the history up to the run's moment. For another Pod, and after a seek, it starts again
   * from the time `since`.
   */
  static of(run: Run, uid: string, since: number): ProbeHistory {
    let history = OF_RUN.get(run);
    if (!history || history.#uid !== uid || history.#version !== run.version) {
      history = new ProbeHistory(uid, run.version);
      OF_RUN.set(run, history);
      history.#replayDropped(run, since);
    }
    history.#next = history.#read(run.cluster.sim.trace, history.#next);
    return history;
  }

  /** Returns a probe's results, oldest first. */
  results(container: string, type: string): readonly ProbeResult[] {
    return this.#results.get(`${this.#uid}/${container}/${type}`) ?? [];
  }

  /** Adds the rows from a running number on, and returns the next number. */
  #read(trace: Trace, from: number): number {
    for (const row of trace.background(from)) this.#add(row);
    return trace.marks().background;
  }

  #add({ verb, object, body, at, num }: TraceRow): void {
    if (verb !== 'Probed' || object !== this.#uid || typeof body !== 'string') return;
    const results = this.#results.get(body) ?? [];
    if (at <= (results.at(-1)?.at ?? -1)) return;
    this.#results.set(body, [...results, { at, success: num === 1 }].slice(-RESULTS_MAX));
  }

  /** Replays the time before the trace's oldest row on a copy. Presets are too large to copy. */
  #replayDropped(run: Run, since: number): void {
    const { sim, config } = run.cluster;
    const until = sim.trace.oldestBackground()?.at ?? sim.now;
    const from = Math.max(since, sim.now - REPLAY_MAX_US / 2);
    if (until <= from || config.preset) return;
    const copy = run.copyUntil(from, () => false);
    const { trace, now } = copy.cluster.sim;
    if (until - now > REPLAY_MAX_US) return;
    trace.level = 'all';
    let next = trace.marks().background;
    for (let at = now; at < until; at += SLICE_US) {
      while (copy.step(Math.min(at + SLICE_US, until)));
      next = this.#read(trace, next);
    }
  }
}
