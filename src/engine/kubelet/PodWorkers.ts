import type { Pod, PodStatus } from '../api/core/pod/fields.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { Pleg } from './Pleg.ts';
import { isTerminalPhase } from './podSpec.ts';
import type { PodVerdict } from './status/podStatus.ts';

/** The worker state of one Pod, from its arrival on the node until its cleanup. */
export interface PodWorker {
  readonly uid: string;
  readonly pod: Pod;
  /** An update has arrived since the last sync began. */
  readonly pending: boolean;
  /** A sync is running, waiting for a newer relist, or about to begin. */
  readonly working: boolean;
  /** The sync itself runs. */
  readonly syncing: boolean;
  /** End of the last sync; 0 for none. */
  readonly lastSyncAt: number;
  /** Termination was requested, or the Pod has ended by itself. */
  readonly terminating: boolean;
  /** All containers are stopped. */
  readonly terminated: boolean;
  /** True when all work for the Pod is done. */
  readonly finished: boolean;
  /** Termination grace period in seconds; 0 until it is determined. */
  readonly graceS: number;
  /** Set when the kubelet itself fails the Pod. */
  readonly verdict: PodVerdict | undefined;
  /** The status of a Pod with init containers when its termination was requested. */
  readonly statusAtRequest: Pod['status'];
  /** Time of the next scheduled resync; 0 for none. */
  readonly dueAt: number;
  readonly cause: number;
  readonly root: number;
}

/** The kind of sync that a worker runs. */
export type WorkType = 'sync' | 'terminating' | 'terminated';

/** How a sync ended. */
export interface SyncOutcome {
  /** The Pod has ended by itself. */
  readonly terminal?: boolean;
  /** The sync changed something in the runtime. */
  readonly changed?: boolean;
  /** Set when the sync failed; `retryAt` is the end of a back-off, if there is one. */
  readonly failed?: { readonly retryAt?: number };
}

/** Runs the syncs. Each sync calls `done` when it ends. */
export interface PodSyncer {
  sync(w: PodWorker): void;
  syncTerminating(w: PodWorker): void;
  syncTerminated(w: PodWorker): void;
  /** Cancels a sync's wait for volumes because the Pod is terminating. */
  interrupt(uid: string): void;
}

/** Interval of a Pod's periodic sync, and the maximum wait for a back-off. */
const RESYNC_US = 60 * SECOND;

/** Retry delay after a failure that has no back-off of its own. */
const BACK_OFF_US = 10 * SECOND;

/** Jitter that is added to both delays. */
const JITTER_PERCENT = 50;

/** Interval at which the sync loop checks for due Pods. */
const TICK_US = SECOND;

/** Delay between an update and the start of the worker. */
const START_US = 200;

/** Names each field: V8 gives every spread of a spread a new layout, and then copies slowly. */
function copyWorker(w: PodWorker): PodWorker {
  return {
    uid: w.uid,
    pod: w.pod,
    pending: w.pending,
    working: w.working,
    syncing: w.syncing,
    lastSyncAt: w.lastSyncAt,
    terminating: w.terminating,
    terminated: w.terminated,
    finished: w.finished,
    graceS: w.graceS,
    verdict: w.verdict,
    statusAtRequest: w.statusAtRequest,
    dueAt: w.dueAt,
    cause: w.cause,
    root: w.root,
  };
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'podWorkers', PodWorkers> {}
}

/**
 * One worker per Pod. Syncs never overlap, updates during a sync cause one more sync, and each sync
 * waits for a relist newer than the previous sync.
 * Models: pkg/kubelet/pod_workers.go, the work queue and sync ticker of kubelet.go
 */
export class PodWorkers implements Part {
  readonly state = { workers: new PMap<string, PodWorker>(), phase: 0 };
  readonly handlers = {
    begin: (uid: string) => this.#begin(uid),
    due: (d: { uid: string; at: number }) => this.#due(d.uid, d.at),
  };
  readonly #actor: Actor;
  readonly #pleg: Pleg;
  #syncer: PodSyncer | undefined;

  constructor(actor: Actor, pleg: Pleg) {
    this.#actor = actor;
    this.#pleg = pleg;
    actor.addPart('podWorkers', this);
  }

  /** Sets the object that runs the syncs. */
  use(syncer: PodSyncer): void {
    this.#syncer = syncer;
  }

  onStart(): void {
    this.state.workers.clear();
    this.state.phase = this.#actor.now % TICK_US;
  }

  get(uid: string): PodWorker | undefined {
    return this.state.workers.get(uid);
  }

  /** Whether containers of a Pod may still run. Models: PodCouldHaveRunningContainers */
  mayRun(uid: string): boolean {
    const w = this.get(uid);
    return w !== undefined && !w.terminated;
  }

  #edit(uid: string): { -readonly [K in keyof PodWorker]: PodWorker[K] } {
    return this.state.workers.edit(uid, copyWorker)!;
  }

  #change(uid: string, change: Partial<PodWorker>): void {
    const w = this.state.workers.edit(uid, copyWorker);
    if (w) Object.assign(w, change);
  }

  /** Stores the newest object without starting a sync. */
  keep(pod: Pod): void {
    this.#change(pod.metadata!.uid!, { pod });
  }

  /** Requests a sync after a Pod was added or changed, or had an event. Models: UpdatePod */
  update(pod: Pod, kill?: { readonly graceS?: number; readonly verdict?: PodVerdict }): void {
    const uid = pod.metadata!.uid!;
    const { cause, root } = this.#actor.sim;
    const old = this.state.workers.get(uid);
    if (old?.finished) {
      this.#change(uid, { pod });
      return;
    }
    const base: PodWorker = old ?? {
      uid,
      pod,
      pending: false,
      working: false,
      syncing: false,
      lastSyncAt: 0,
      terminating: false,
      terminated: false,
      finished: false,
      graceS: 0,
      verdict: undefined,
      statusAtRequest: undefined,
      dueAt: 0,
      cause,
      root,
    };
    const ends =
      kill !== undefined ||
      pod.metadata?.deletionTimestamp !== undefined ||
      isTerminalPhase(pod.status?.phase);
    const terminating = base.terminating || ends;
    const graceS = terminating ? graceOf(base, pod, kill?.graceS) : 0;
    const verdict = kill?.verdict ?? base.verdict;
    const interrupts = terminating && !base.terminating;
    if (!old) this.state.workers.set(uid, base);
    const w = this.#edit(uid);
    w.pod = pod;
    w.terminating = terminating;
    w.graceS = graceS;
    w.pending = true;
    w.cause = cause;
    w.root = root;
    if (verdict) w.verdict = verdict;
    if (interrupts && pod.spec?.initContainers) w.statusAtRequest = pod.status;
    if (interrupts) this.#syncer?.interrupt(uid);
    this.#wake(uid);
  }

  /** Marks a Pod that the node rejected as finished, so that it never runs. */
  reject(uid: string): void {
    this.#change(uid, { terminating: true, terminated: true, finished: true, working: false });
  }

  /** Syncs a Pod once more. Models: HandlePodSyncs */
  syncAgain(uid: string): void {
    const w = this.state.workers.get(uid);
    if (w) this.update(w.pod);
  }

  forget(uid: string): void {
    this.state.workers.delete(uid);
    this.#pleg.stopWaiting(uid);
  }

  #wake(uid: string): void {
    const w = this.state.workers.get(uid)!;
    if (w.working) return;
    this.#edit(uid).working = true;
    this.#actor.after(START_US, 'podWorkers.begin', uid);
  }

  /** Waits for a relist newer than the last sync, then syncs. */
  #begin(uid: string): void {
    const w = this.state.workers.get(uid);
    if (!w || w.syncing || w.finished) return;
    if (!w.pending) {
      this.#edit(uid).working = false;
      return;
    }
    this.#edit(uid).pending = false;
    if (this.#pleg.newerThan(uid, w.lastSyncAt)) this.run(uid);
  }

  /** Starts a Pod's sync now. */
  run(uid: string): void {
    const w = this.state.workers.get(uid);
    if (!w || w.syncing || w.finished) return;
    this.#edit(uid).syncing = true;
    this.#actor.sim.because(w.cause, w.root);
    const now = this.state.workers.get(uid)!;
    if (now.terminated) this.#syncer!.syncTerminated(now);
    else if (now.terminating) this.#syncer!.syncTerminating(now);
    else this.#syncer!.sync(now);
  }

  /** Handles the end of a sync. Models: podWorkerLoop after the sync, completeWork */
  done(uid: string, type: WorkType, outcome: SyncOutcome): void {
    const w = this.state.workers.get(uid);
    if (!w) return;
    const own = this.#edit(uid);
    own.syncing = false;
    own.lastSyncAt = this.#actor.now;
    if (outcome.changed && !outcome.failed) this.#pleg.requestRelist(uid);
    if (type === 'terminated' && !outcome.failed) {
      this.#change(uid, { finished: true, working: false, pending: false });
      return;
    }
    const next = type === 'terminating' && !outcome.failed;
    if (next) this.#change(uid, { terminated: true, pending: true });
    else if (outcome.terminal) {
      const graceS = graceOf(w, w.pod, undefined);
      this.#change(uid, { terminating: true, graceS, pending: true });
    } else this.#enqueue(uid, this.#delay(outcome));
    const now = this.state.workers.get(uid)!;
    if (now.pending) this.#actor.after(START_US, 'podWorkers.begin', uid);
    else this.#edit(uid).working = false;
  }

  #delay(outcome: SyncOutcome): number {
    const { prng, now } = this.#actor;
    if (!outcome.failed) return prng.jitter(RESYNC_US, JITTER_PERCENT);
    const { retryAt } = outcome.failed;
    const wait = retryAt === undefined ? BACK_OFF_US : Math.max(0, retryAt - now);
    return prng.jitter(Math.min(wait, RESYNC_US), JITTER_PERCENT);
  }

  /** Schedules a sync for the first tick of the sync loop after the delay. */
  #enqueue(uid: string, delayUs: number): void {
    this.#dueAt(uid, this.#actor.now + delayUs);
  }

  #dueAt(uid: string, time: number): void {
    const late = (((time - this.state.phase) % TICK_US) + TICK_US) % TICK_US;
    const at = (late === 0 ? time : time + TICK_US - late) + START_US;
    this.#edit(uid).dueAt = at;
    this.#actor.at(at, 'podWorkers.due', { uid, at });
  }

  /** Runs a scheduled sync, unless it was rescheduled. */
  #due(uid: string, at: number): void {
    const w = this.state.workers.get(uid);
    if (!w || w.dueAt !== at || w.finished) return;
    const isIdle = !w.working;
    const own = this.#edit(uid);
    own.dueAt = 0;
    // The time includes the worker's start, which therefore needs no entry of its own.
    own.working = true;
    this.update(w.pod);
    if (isIdle) this.#begin(uid);
  }
}

/** Returns the shortest grace period requested. Models: calculateEffectiveGracePeriod */
function graceOf(w: PodWorker, pod: Pod, asked: number | undefined): number {
  let grace = w.graceS;
  let asks = false;
  for (const s of [pod.metadata?.deletionGracePeriodSeconds, asked]) {
    if (s !== undefined && (grace === 0 || s < grace)) {
      grace = s;
      asks = true;
    }
  }
  if (!asks && grace === 0) grace = pod.spec?.terminationGracePeriodSeconds ?? 0;
  return Math.max(grace, 1);
}

/** Returns the status that a rejected Pod gets. */
export function rejectedStatus(pod: Pod, reason: string, message: string): PodStatus {
  const { qosClass } = pod.status ?? {};
  return {
    ...(qosClass ? { qosClass } : {}),
    observedGeneration: pod.metadata?.generation ?? 1,
    phase: 'Failed',
    reason,
    message: `Pod was rejected: ${message}`,
  };
}
