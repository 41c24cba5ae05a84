import type { Cluster } from '../engine/Cluster.ts';
import { endlessLoads } from '../engine/operations/endlessLoad.ts';
import type { Simulation } from '../engine/sim/Simulation.ts';
import { SECOND } from '../engine/sim/time.ts';
import type { TraceRow } from '../engine/sim/Trace.ts';
import type { Pace } from '../protocol/Pace.ts';
import { nodeWaits } from './simulated/nodeWaits.ts';

/**
 * Speeds at story pace. A gap in the user's chain starts slowly and accelerates, so that a short
 * pull is visible too. Time outside of a chain has its own speed.
 */
const GAP_SPEED_MIN = 2;
const GAP_SPEED_MAX = 20;
const GAP_US_PER_SPEED = 0.15 * SECOND;
const CALM_SPEED = 1;
/** While users send requests, only the wait for NotReady or for an eviction passes faster. */
const COUNTDOWN_SPEED = 10;

/** Users' requests go on while the page draws a step. If it takes longer, it is holding the step for its reader, ms. */
const DRAWING_MS = 500;

/** A chain idle for this long (a long back-off) no longer speeds up the clock. */
const SILENCE_US = 30 * SECOND;

/** Nor does a chain that has only read for longer than an autoscaler waits before it scales down. */
const READING_US = 330 * SECOND;

/**
 * After a machine was stopped or cut off, the clock accelerates more slowly, and for as long as it takes
 * to detect the silence, or to evict Pods if that is pending.
 */
const FAULT_US_PER_SPEED = 2 * SECOND;
const DETECTION_US = 60 * SECOND;
const EVICTION_US = 310 * SECOND;
/** Pause per chain step in ms, used when the page does not acknowledge shown rows. */
const HOP_MS = 350;

/** The clock waits this often for equal steps of a large cluster, and for equal packets of a load. */
const REPEATS_MAX = 20;

/** Of a longer delay between two slices, the rest does not count as time that has passed, ms. */
const DELAY_MS_MAX = 100;

/** Maximum virtual time to catch up, so that a slow machine falls behind instead of hanging. */
const DEBT_US_MAX = 1e6;

/** Whether a row can complete a hop. The clock does not wait for the page after the others. */
function mayBeHop(r: TraceRow, sim: Simulation): boolean {
  if (r.kind === 'response') return r.to === sim.find('client/kubectl')?.id;
  if (r.kind === 'request')
    return !sim.actor(r.to).name.endsWith('/kube-apiserver') && r.verb !== 'range';
  return r.kind === 'work' || r.kind === 'packet' || r.kind === 'lost';
}

function isRead({ kind, verb }: TraceRow): boolean {
  return kind === 'request'
    ? verb === 'GET' || verb === 'range'
    : kind !== 'work' && kind !== 'packet';
}

/** Returns whether a load runs, and whether a node has a countdown meanwhile. */
export function loadOf(cluster: Cluster): 'none' | 'steady' | 'countdown' {
  if (!endlessLoads(cluster)?.isEndlessRunning) return 'none';
  return nodeWaits(cluster).size > 0 ? 'countdown' : 'steady';
}

/**
 * Computes up to which virtual time the clock may run. At story pace it pauses after each step that
 * produced rows of a user's chain until they were shown, so that the moment is exact.
 */
export class Pacer {
  pace: Pace = 'story';
  /** In a large cluster thousands of processes repeat a step; the clock waits only for the first. */
  large = false;
  load: ReturnType<typeof loadOf> = 'none';
  /** Rows that the clock waited for, by root and verb. */
  readonly #repeats = new Map<string, number>();
  #debtUs = 0;
  #last = 0;
  /** Counts of chain rows produced and shown, and when the last ones were produced. */
  #made = 0;
  #shown = 0;
  #madeAtMs = 0;
  #madeAtUs = -Infinity;
  /** Since when the page has had rows to show without showing any. */
  #unshownSinceMs = 0;
  /** When a chain last did more than read. */
  #actedAtUs = -Infinity;
  /** Is true once the page has acknowledged shown rows. */
  #acknowledged = false;
  /** Rows of chains that were examined. */
  #examined = 0;
  /** The newest fault that silenced a process, and the time of its chain's last row. */
  #fault = { root: 0, actor: 0, at: -Infinity };

  /** Clears the backlog of virtual time after a pause or a change of moment. */
  restart(nowMs: number, sim: Simulation): void {
    this.#last = nowMs;
    this.#repeats.clear();
    this.#debtUs = 0;
    this.#made = sim.trace.marks().caused;
    this.#shown = this.#made;
    this.#examined = this.#made;
    this.#madeAtUs = -Infinity;
    this.#actedAtUs = sim.now;
  }

  /** Records that rows up to a running number were shown. */
  acknowledge(n: number): void {
    this.#acknowledged = true;
    if (n < this.#shown) return;
    this.#shown = n + 1;
    this.#unshownSinceMs = this.#last;
  }

  /** Is true while the clock is paused for chain rows that are not shown yet. */
  get waitsForStory(): boolean {
    if (this.pace !== 'story' || this.#shown >= this.#made) return false;
    return this.load === 'none' || this.#last - this.#unshownSinceMs >= DRAWING_MS;
  }

  /** Discards the real time since the last slice, in which the clock stood still. */
  skipTo(nowMs: number): void {
    this.#last = nowMs;
  }

  /** Returns the virtual seconds that pass in a real second. */
  speed(sim: Simulation): number {
    if (this.pace === 'story') return this.#storySpeed(sim);
    return this.pace === 'max' ? Infinity : this.pace;
  }

  /** Is true when the last slice ended before it had reached its virtual time. */
  get isBehind(): boolean {
    return this.#debtUs >= 1;
  }

  /** Returns the real time at which the clock may take its next step, ms. */
  nextEventAt(sim: Simulation): number {
    if (this.waitsForStory) return this.#acknowledged ? Infinity : this.#madeAtMs + HOP_MS;
    if (this.pace === 'max') return this.#last;
    return this.#last + (sim.queue.peekAt() - sim.now - this.#debtUs) / 1000 / this.speed(sim);
  }

  /**
   * Returns the virtual time up to which the clock may run, given the real time. The worker may
   * have slept for `sleepMs` on purpose.
   */
  until(nowMs: number, sim: Simulation, sleepMs = 0): number {
    const elapsedMs = Math.min(nowMs - this.#last, sleepMs + DELAY_MS_MAX);
    this.#last = nowMs;
    if (this.pace === 'max') return Infinity;
    if (!this.#acknowledged && nowMs - this.#madeAtMs >= HOP_MS) this.#shown = this.#made;
    if (this.waitsForStory) {
      this.#debtUs = 0;
      return -Infinity;
    }
    const speed = this.speed(sim);
    this.#debtUs = Math.min(this.#debtUs + elapsedMs * 1000 * speed, DEBT_US_MAX * speed);
    return sim.now + Math.floor(this.#debtUs);
  }

  /** Records how much of the allowed time was not used. */
  ran(until: number, sim: Simulation): void {
    if (until !== Infinity) this.#debtUs = Math.max(0, until - sim.now);
  }

  /** Returns whether the last step produced rows that must be shown before the next. */
  look(nowMs: number, sim: Simulation): boolean {
    const made = sim.trace.marks().caused;
    const from = this.#examined;
    this.#examined = made;
    if (made === from || this.pace !== 'story') return false;
    const rows = sim.trace.caused(from);
    for (const { root, from: actor } of rows) {
      if (root === this.#fault.root) this.#fault.at = sim.now;
      else if (sim.actor(actor).blame === root) this.#fault = { root, actor, at: sim.now };
    }
    this.#madeAtUs = sim.now;
    if (!rows.every(isRead)) this.#actedAtUs = sim.now;
    if (!rows.some((r) => mayBeHop(r, sim) && !this.#isRepeated(r))) return false;
    if (this.#shown >= this.#made) this.#unshownSinceMs = nowMs;
    this.#made = made;
    this.#madeAtMs = nowMs;
    return true;
  }

  /** Whether a fault lasts whose next effect is still to come. */
  awaitsFault(sim: Simulation): boolean {
    const { root, actor, at } = this.#fault;
    return (
      sim.actors[actor]?.blame === root &&
      sim.now - at < (sim.caused > 0 ? EVICTION_US : DETECTION_US)
    );
  }

  #isRepeated({ root, verb, kind }: TraceRow): boolean {
    if (!this.large && kind !== 'packet' && kind !== 'lost') return false;
    const key = `${root} ${verb}`;
    const count = (this.#repeats.get(key) ?? 0) + 1;
    this.#repeats.set(key, count);
    return count > REPEATS_MAX;
  }

  #storySpeed(sim: Simulation): number {
    if (this.load !== 'none') return this.load === 'steady' ? CALM_SPEED : COUNTDOWN_SPEED;
    const gap = sim.now - this.#madeAtUs;
    if (this.awaitsFault(sim)) {
      const silent = sim.now - this.#fault.at;
      return Math.min(Math.max(silent / FAULT_US_PER_SPEED, GAP_SPEED_MIN), GAP_SPEED_MAX);
    }
    const onlyReads = sim.now - this.#actedAtUs >= READING_US;
    if (sim.caused === 0 || gap >= SILENCE_US || onlyReads) return CALM_SPEED;
    return Math.min(Math.max(gap / GAP_US_PER_SPEED, GAP_SPEED_MIN), GAP_SPEED_MAX);
  }
}
