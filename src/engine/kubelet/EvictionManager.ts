import { qosClass } from '../api/core/pod/qosClass.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { untoleratedTaint } from '../api/helpers/tolerates.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import type { SimTime } from '../sim/time.ts';
import { MINUTE, SECOND } from '../sim/time.ts';
import type { Rejection } from './admission.ts';
import type { Shortage, Starved } from './evictionRank.ts';
import {
  evictionMessage,
  rankedForEviction,
  shortagesOf,
  storageViolation,
} from './evictionRank.ts';
import type { PodWorkers } from './PodWorkers.ts';
import type { Reporter } from './Reporter.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import { isStaticPod } from '../api/core/pod/mirror.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { DEFAULT_EVICTION } from './start/KubeletSettings.ts';

/** Interval between checks. Models: pkg/kubelet evictionMonitoringPeriod */
const LOOK_US = 10 * SECOND;
/**
 * Time for which a condition stays set after its cause is gone.
 * Models: EvictionPressureTransitionPeriod
 */
const TRANSITION_US = 5 * MINUTE;
/** Poll interval and timeout of the wait for an evicted Pod to terminate. */
const POLL_US = SECOND;
const CLEANUP_US = 30 * SECOND;
/** Grace period of an evicted Pod. Models: immediateEvictionGracePeriodSeconds */
const GRACE_S = 1;

/** Pods with at least this priority are never evicted by their node. */
const SYSTEM_CRITICAL = 2_000_000_000;
const TAINT = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' } as const;

/** Dependencies of the eviction manager. */
interface Surroundings {
  readonly runtime: () => Containerd;
  readonly facts: MachineFacts;
  readonly workers: PodWorkers;
  readonly reporter: Reporter;
  /** Sets the node's memory and disk pressure conditions. */
  readonly setPressure: (memory: boolean, disk: boolean) => void;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'eviction', EvictionManager> {}
}

/**
 * Evicts Pods one at a time when the machine runs out of memory or disk, and rejects new Pods
 * meanwhile. Upstream checks every 10 s; this one checks only when usage requires it.
 * Models: pkg/kubelet/eviction/eviction_manager.go; hard thresholds only, images are not collected
 */
export class EvictionManager implements Part {
  readonly state = {
    /** Time at which each condition was last observed; 0 when it is not set. */
    memoryAt: 0,
    diskAt: 0,
    /** Checks run at `phase + k · 10 s`. */
    phase: 0,
    armed: false,
    /** The evicted Pod that has yet to terminate, and the start of the wait. */
    evicted: '',
    since: 0,
  };
  readonly handlers = {
    changed: () => this.#arm(),
    look: () => this.#look(),
    poll: () => this.#poll(),
  };
  readonly #actor: Actor;
  readonly #in: Surroundings;

  constructor(actor: Actor, surroundings: Surroundings) {
    this.#actor = actor;
    this.#in = surroundings;
    actor.addPart('eviction', this);
  }

  onStart(): void {
    const s = this.state;
    s.memoryAt = 0;
    s.diskAt = 0;
    s.armed = false;
    s.evicted = '';
    s.phase = this.#actor.prng.int(LOOK_US);
    const { available, cgroups, resized } = this.#in.runtime().state;
    if (available.size + cgroups.size > 0 || resized || this.#hasOwnThresholds()) this.#arm();
  }

  /** The runtime reports usage only near the default thresholds. */
  #hasOwnThresholds(): boolean {
    const signals = Object.entries(this.#in.facts.settings.evictionHard);
    return signals.some(([signal, value]) => value !== DEFAULT_EVICTION[signal]);
  }

  /** Schedules the next periodic check. */
  #arm(): void {
    const s = this.state;
    if (s.armed || s.evicted !== '') return;
    s.armed = true;
    const past = (((this.#actor.now - s.phase) % LOOK_US) + LOOK_US) % LOOK_US;
    this.#actor.after(LOOK_US - past, 'eviction.look', undefined);
  }

  /** Models: synchronize */
  #look(): void {
    const s = this.state;
    s.armed = false;
    // The period restarts at this check.
    s.phase = this.#actor.now % LOOK_US;
    const starved = shortagesOf(this.#in.runtime(), this.#in.facts);
    this.#observe(starved.map((shortage) => shortage.resource));
    if (this.#evictOverLimits()) return;
    const [first] = starved;
    if (!first) {
      if (s.memoryAt > 0 || s.diskAt > 0 || this.#hasOwnThresholds()) this.#arm();
      return;
    }
    const node = this.#actor.machine;
    const text = `Attempting to reclaim ${first.resource}`;
    this.#in.reporter.recordOnNode(node, 'Warning', 'EvictionThresholdMet', text);
    if (!this.#evictOne(first)) this.#arm();
  }

  #observe(resources: readonly Starved[]): void {
    const s = this.state;
    const { now } = this.#actor;
    const seen = (r: Starved, at: SimTime): SimTime =>
      resources.includes(r) ? now : at > 0 && now - at < TRANSITION_US ? at : 0;
    s.memoryAt = seen('memory', s.memoryAt);
    s.diskAt = seen('ephemeral-storage', s.diskAt);
    this.#in.setPressure(s.memoryAt > 0, s.diskAt > 0);
  }

  #candidates(): readonly Pod[] {
    const active = this.#in.workers.state.workers.values().filter((w) => !w.terminating);
    return active.map((w) => w.pod).filter((pod) => !isCritical(pod));
  }

  #evictOverLimits(): boolean {
    return this.#candidates().some((pod) => {
      const message = storageViolation(this.#in.runtime(), pod);
      if (message) this.#evict(pod, message, false);
      return message !== undefined;
    });
  }

  #evictOne(shortage: Shortage): boolean {
    const runtime = this.#in.runtime();
    const [pod] = rankedForEviction(runtime, this.#candidates(), shortage.resource);
    if (pod) this.#evict(pod, evictionMessage(runtime, pod, shortage), true);
    return pod !== undefined;
  }

  #evict(pod: Pod, message: string, disrupted: boolean): void {
    this.#in.reporter.record(pod, { type: 'Warning', reason: 'Evicted', message });
    const verdict = { reason: 'Evicted', message, disrupted };
    this.#in.workers.update(pod, { graceS: GRACE_S, verdict });
    this.state.evicted = pod.metadata!.uid!;
    this.state.since = this.#actor.now;
    this.#actor.after(POLL_US, 'eviction.poll', undefined);
  }

  /** Models: waitForPodsCleanup */
  #poll(): void {
    const s = this.state;
    const w = this.#in.workers.get(s.evicted);
    const late = this.#actor.now - s.since >= CLEANUP_US;
    if (w && !w.terminated && !late) {
      this.#actor.after(POLL_US, 'eviction.poll', undefined);
      return;
    }
    s.evicted = '';
    this.#look();
  }

  /** Returns why a Pod is rejected under pressure, or undefined. Models: Admit */
  rejectionOf(pod: Pod): Rejection | undefined {
    const { memoryAt, diskAt } = this.state;
    if ((memoryAt === 0 && diskAt === 0) || isCritical(pod)) return undefined;
    if (diskAt === 0 && (qosClass(pod.spec ?? {}) !== 'BestEffort' || tolerates(pod))) {
      return undefined;
    }
    const names = [memoryAt > 0 ? 'MemoryPressure' : '', diskAt > 0 ? 'DiskPressure' : ''];
    const list = names.filter((n) => n !== '').join(' ');
    return { reason: 'Evicted', message: `The node had condition: [${list}]. ` };
  }
}

/** Models: kubelet/types IsCriticalPod */
export function isCritical(pod: Pod): boolean {
  return isStaticPod(pod) || (pod.spec?.priority ?? 0) >= SYSTEM_CRITICAL;
}

function tolerates(pod: Pod): boolean {
  return untoleratedTaint([TAINT], pod.spec?.tolerations) === undefined;
}
