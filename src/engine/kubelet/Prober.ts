import type { ContainerStatus, Probe } from '../api/core/pod/containerFields.ts';
import type { Pod, PodStatus } from '../api/core/pod/fields.ts';
import type { Actor, Handlers, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import { parseRfc3339 } from '../sim/rfc3339.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import { SECOND } from '../sim/time.ts';
import type { CriClient } from './CriClient.ts';
import type { ProbeVerdicts } from './podActions.ts';
import { expandStatic } from './environment.ts';
import { statusNamed } from './status/statusNamed.ts';
import { portOf, requestOf } from './ports.ts';
import type { AnyContainer } from './podSpec.ts';
import {
  containerNamed,
  containersOf,
  initContainersOf,
  isSidecar,
  isTerminalPhase,
  shouldRestart,
} from './podSpec.ts';
import type { ProbeOutcome } from './probeOutcome.ts';
import { probeOutcome } from './probeOutcome.ts';
import type { Reporter } from './Reporter.ts';
import type { CriAnswer, CriCall } from './runtime/Cri.ts';
import type { Reached } from './runtime/Listeners.ts';

/** The three kinds of probes. */
export type ProbeType = 'readiness' | 'liveness' | 'startup';

/** The state of one probe of one container. */
interface ProbeWorker {
  readonly uid: string;
  readonly pod: Pod;
  readonly container: string;
  readonly type: ProbeType;
  readonly periodUs: number;
  containerID: string;
  onHold: boolean;
  last: boolean | undefined;
  /** Number of consecutive probes with the last result. */
  run: number;
  tickAt: number;
  /** A probe is under way. */
  busy: boolean;
  /** An extra probe outside the ticker was requested. */
  wanted: boolean;
  /** A tick occurred while a slow probe was running. */
  missed: boolean;
}

/** Cached target and call of a probe; valid while the Pod's status is unchanged. */
interface Probed {
  readonly status: PodStatus;
  readonly spec: AnyContainer;
  readonly probe: Probe;
  readonly call: CriCall;
  readonly asked: Asked;
  /** Key of its result. */
  readonly verdict: string;
  /** Version of the Pod statuses when this status was read. */
  statuses: number;
  /** Version of the results when this result was read. */
  verdicts: number;
  result: Result;
  /** The last connection. */
  reached: Reached | undefined;
}

/** A probe's result: true for success, false for failure, undefined for unknown. */
type Result = boolean | undefined;

/** The prober's dependencies in the kubelet. */
export interface ProberOptions {
  readonly statusOf: (uid: string) => PodStatus | undefined;
  /** Returns a version that increases when any of these statuses changes. */
  readonly statuses: () => number;
  readonly podOf: (uid: string) => Pod | undefined;
  /** Returns the result of a connection to a container; undefined when it needs a CRI call. */
  readonly reach: (call: Connect) => Reached | undefined;
  /** Called when a result changes. */
  readonly onResult: (type: ProbeType, uid: string, containerID: string, result: Result) => void;
}

type Connect = Extract<CriCall, { call: 'connect' }>;

/** The response of the runtime or of a connection. */
type Answer = Omit<CriAnswer, 'data'>;

interface Asked {
  readonly key: string;
  readonly tries: number;
}

const TYPES: readonly ProbeType[] = ['startup', 'readiness', 'liveness'];

/** Number of attempts before a probe's error counts. */
const TRIES_MAX = 3;

/** Containers that started at least this long before the kubelet count as pre-existing. */
const RESTART_GRACE_US = 10 * SECOND;

function specOf(c: AnyContainer, type: ProbeType): Probe | undefined {
  const all = { startup: c.startupProbe, readiness: c.readinessProbe, liveness: c.livenessProbe };
  return all[type];
}

/**
 * Probes containers. Each probe has an exact ticker that starts with its worker and keeps its phase
 * across container restarts. Computing an unready container's status triggers an extra probe.
 * Models: pkg/kubelet/prober/worker.go, prober_manager.go, results/results_manager.go
 */
export class Prober implements Part, ProbeVerdicts {
  readonly state = {
    workers: new PMap<string, ProbeWorker>(),
    /** Results by `type containerID`; `null` means unknown. */
    results: new PMap<string, boolean | null>(),
    startedAt: 0,
  };
  readonly handlers: Handlers = {
    tick: (key: string, e: SimEvent) => this.#tick(key, e.at),
    answered: (a: CriAnswer<Asked>) => this.#answered(a),
    trigger: (key: string) => this.#triggered(key),
  };
  readonly #actor: Actor;
  readonly #cri: CriClient;
  readonly #reporter: Reporter;
  readonly #options: ProberOptions;
  /** Derived: cached probe targets by worker key. */
  readonly #probed = new Map<string, Probed>();

  constructor(actor: Actor, cri: CriClient, reporter: Reporter, options: ProberOptions) {
    this.#actor = actor;
    this.#cri = cri;
    this.#reporter = reporter;
    this.#options = options;
    actor.addPart('prober', this);
  }

  onStart(): void {
    this.state.workers.clear();
    this.state.results.clear();
    this.state.startedAt = this.#actor.now;
    this.#probed.clear();
  }

  rebuild(): void {
    this.#probed.clear();
  }

  /** Increases when a result is added, changed or removed. Used for memoization. */
  get version(): number {
    return this.state.results.version;
  }

  liveness(id: string): boolean | undefined {
    return this.state.results.get(`liveness containerd://${id}`) ?? undefined;
  }

  startup(id: string): boolean | undefined {
    return this.state.results.get(`startup containerd://${id}`) ?? undefined;
  }

  /** Begins the probes of a Pod, once. Models: AddPod */
  addPod(pod: Pod): void {
    const uid = pod.metadata!.uid!;
    const all = [...containersOf(pod), ...initContainersOf(pod).filter(isSidecar)];
    for (const c of all) {
      for (const type of TYPES) {
        const probe = specOf(c, type);
        if (probe) this.#begin(uid, pod, c.name ?? '', { type, probe });
      }
    }
  }

  #begin(
    uid: string,
    pod: Pod,
    container: string,
    { type, probe }: { readonly type: ProbeType; readonly probe: Probe },
  ): void {
    const key = `${uid}/${container}/${type}`;
    if (this.state.workers.has(key)) return;
    const period = periodOf(probe);
    const early = period > this.#actor.now - this.state.startedAt;
    const at = this.#actor.now + (early ? this.#actor.prng.int(period) : 0);
    this.state.workers.set(key, {
      uid,
      pod,
      container,
      type,
      periodUs: period,
      containerID: '',
      onHold: false,
      last: undefined,
      run: 0,
      tickAt: at,
      busy: false,
      wanted: false,
      missed: false,
    });
    this.#actor.at(at, 'prober.tick', key);
  }

  /** Stops the probes that could restart a terminating Pod. Models: StopLivenessAndStartup */
  stopLivenessAndStartup(pod: Pod): void {
    for (const c of containersOf(pod)) {
      this.#stop(`${pod.metadata!.uid}/${c.name}/liveness`);
      this.#stop(`${pod.metadata!.uid}/${c.name}/startup`);
    }
  }

  /** Models: RemovePod */
  removePod(uid: string): void {
    const keys: string[] = [];
    this.state.workers.range(`${uid}/`, `${uid}0`, (_, k) => void keys.push(k));
    for (const k of keys) this.#stop(k);
  }

  #stop(key: string): undefined {
    const w = this.state.workers.get(key);
    if (!w) return undefined;
    this.state.workers.delete(key);
    this.#probed.delete(key);
    if (w.containerID) this.state.results.delete(`${w.type} ${w.containerID}`);
    return undefined;
  }

  #tick(key: string, at: number): void {
    const w = this.state.workers.edit(key);
    if (w?.tickAt !== at) return;
    const next = at + w.periodUs;
    w.tickAt = next;
    if (w.busy) w.missed = true;
    this.#actor.at(next, 'prober.tick', key);
    if (!w.busy) this.#probe(key, w);
  }

  /** Requests an extra probe, which also resets the ticker. */
  #trigger(key: string): void {
    const old = this.state.workers.get(key);
    if (!old || old.wanted) return;
    this.state.workers.edit(key)!.wanted = true;
    if (!old.busy) this.#actor.after(1, 'prober.trigger', key);
  }

  #triggered(key: string): void {
    const old = this.state.workers.get(key);
    if (!old?.wanted || old.busy) return;
    const w = this.state.workers.edit(key)!;
    const at = this.#actor.now + w.periodUs;
    w.wanted = false;
    w.tickAt = at;
    this.#actor.at(at, 'prober.tick', key);
    this.#probe(key, w);
  }

  #set(
    w: ProbeWorker,
    containerID: string,
    result: Result,
    key = `${w.type} ${containerID}`,
  ): void {
    const value = result ?? null;
    if (this.state.results.get(key) === value) return;
    this.state.results.set(key, value);
    this.#options.onResult(w.type, w.uid, containerID, result);
  }

  /** Models: worker.doProbe, up to the probe itself */
  #probe(key: string, w: ProbeWorker): void {
    const found = this.#find(key, w);
    if (!found || w.onHold || this.#endsFirst(key, w)) return;
    w.busy = true;
    if (found.call.call === 'connect') this.#connect(w, found.call, found);
    else this.#cri.ask(found.call, 'prober.answered', found.asked);
  }

  /** Connects from the kubelet to the container. An immediate response needs no queue entry. */
  #connect(w: ProbeWorker, call: Connect, found: Probed): void {
    const isRepeated = found.reached?.repeat?.() ?? false;
    if (!isRepeated) found.reached = this.#options.reach(call);
    const { reached, asked: data } = found;
    if (!reached) return this.#cri.ask(call, 'prober.answered', data);
    const { answer, delayUs } = reached;
    if (delayUs === 0) this.#judge(w, answer, data, found);
    else this.#actor.after(delayUs, 'prober.answered', { ...answer, data });
  }

  #find(key: string, w: ProbeWorker): Probed | undefined {
    const old = this.#probed.get(key);
    const statuses = this.#options.statuses();
    if (old?.statuses === statuses) return old;
    const status = this.#options.statusOf(w.uid);
    if (!status) return undefined;
    const found = old?.status === status ? old : this.#look(key, w, status);
    if (found) {
      found.statuses = statuses;
      this.#probed.set(key, found);
    } else this.#probed.delete(key);
    return found;
  }

  /** Only readiness is probed in a terminating Pod. */
  #endsFirst(key: string, w: ProbeWorker): boolean {
    if (w.type === 'readiness') return false;
    if (this.#options.podOf(w.uid)?.metadata?.deletionTimestamp === undefined) return false;
    this.#set(w, w.containerID, true);
    this.#stop(key);
    return true;
  }

  /** Returns the probe's target, or undefined when the container is not to be probed now. */
  #look(key: string, w: ProbeWorker, status: PodStatus): Probed | undefined {
    if (isTerminalPhase(status.phase)) return this.#stop(key);
    const c = statusNamed(status, w.container);
    if (!c?.containerID) return undefined;
    if (w.containerID !== c.containerID) this.#newContainer(w, c);
    if (w.onHold) return undefined;
    const spec = containerNamed(w.pod, w.container)!;
    if (!c.state?.running) {
      this.#set(w, w.containerID, false);
      const code = c.state?.terminated?.exitCode;
      const over = code !== undefined && !shouldRestart(spec, w.pod.spec ?? {}, code);
      return over ? this.#stop(key) : undefined;
    }
    if (this.#endsFirst(key, w)) return undefined;
    const probe = specOf(spec, w.type)!;
    const startedAt = parseRfc3339(c.state.running.startedAt ?? '') ?? 0;
    const age = Math.floor((this.#actor.now - startedAt) / SECOND);
    if (age < (probe.initialDelaySeconds ?? 0)) return undefined;
    if ((c.started ?? false) === (w.type === 'startup')) return undefined;
    const call = callOf(w.containerID, spec, probe);
    const asked = { key, tries: 1 };
    const verdict = `${w.type} ${w.containerID}`;
    const unknown = { statuses: -1, verdicts: -1, result: undefined, reached: undefined };
    return { status, spec, probe, call, asked, verdict, ...unknown };
  }

  /** Resets the results after the container was started or restarted. */
  #newContainer(w: ProbeWorker, c: ContainerStatus): void {
    if (w.containerID) this.state.results.delete(`${w.type} ${w.containerID}`);
    w.containerID = c.containerID!;
    w.onHold = false;
    const startedAt = parseRfc3339(c.state?.running?.startedAt ?? '');
    const before = startedAt !== undefined && startedAt < this.state.startedAt - RESTART_GRACE_US;
    const spec = containerNamed(w.pod, w.container)!;
    if (isSidecar(spec) && w.type === 'startup' && c.started) this.#set(w, c.containerID!, true);
    if (before) return;
    const initial = { readiness: false, liveness: true, startup: undefined }[w.type];
    this.#set(w, c.containerID!, initial);
  }

  #answered(a: CriAnswer<Asked>): void {
    const w = this.state.workers.edit(a.data.key);
    if (w?.busy) this.#judge(w, a, a.data, this.#probed.get(a.data.key));
  }

  #judge(w: ProbeWorker, a: Answer, { key, tries }: Asked, found: Probed | undefined): void {
    const spec = found?.spec ?? containerNamed(w.pod, w.container)!;
    const probe = found?.probe ?? specOf(spec, w.type)!;
    const podIP = (): string => this.#options.statusOf(w.uid)?.podIP ?? '';
    const outcome = probeOutcome(probe, spec, podIP, a);
    if (outcome.result === 'error' && tries < TRIES_MAX) {
      const call = callOf(w.containerID, spec, probe);
      this.#cri.ask(call, 'prober.answered', { key, tries: tries + 1 } satisfies Asked);
      return;
    }
    this.#trace(w, outcome.result === 'success');
    if (outcome.result !== 'success') this.#tell(w, outcome);
    const { missed } = w;
    w.busy = false;
    w.missed = false;
    if (outcome.result !== 'error') {
      this.#count(w, outcome.result === 'success', probe, found);
    }
    if (missed || w.wanted) this.#after(key, missed);
  }

  /** Traces a probe as background activity, whatever created the Pod, because probes never end. */
  #trace(w: ProbeWorker, success: boolean): void {
    const { sim, id, now } = this.#actor;
    const info = { kind: 'work', verb: 'Probed', object: w.uid, num: success ? 1 : 0 } as const;
    const { seq } = sim.current;
    sim.trace.add({ seq, cause: sim.cause, root: 0, from: id, to: id }, now, now, info);
  }

  #tell(w: ProbeWorker, outcome: ProbeOutcome): void {
    const noun = `${w.type[0]!.toUpperCase()}${w.type.slice(1)}`;
    const errs = outcome.result === 'error';
    const what = errs ? 'probe errored and resulted in unknown state' : 'probe failed';
    const text = `${noun} ${what}: ${outcome.text}`;
    this.#reporter.tell(w.pod, {
      type: 'Warning',
      reason: 'Unhealthy',
      message: text,
      container: w.container,
    });
  }

  /** Counts consecutive results and stores the result when it reaches its threshold. */
  #count(w: ProbeWorker, result: boolean, probe: Probe, found: Probed | undefined): void {
    w.run = w.last === result ? w.run + 1 : 1;
    w.last = result;
    const needed = (result ? probe.successThreshold : probe.failureThreshold) ?? (result ? 1 : 3);
    if (w.run < needed) return;
    const holds = (w.type === 'liveness' && !result) || w.type === 'startup';
    if (holds) {
      w.onHold = true;
      w.run = 0;
    }
    if (found?.verdicts === this.version && found.result === result) return;
    this.#set(w, w.containerID, result, found?.verdict);
    if (!found) return;
    found.verdicts = this.version;
    found.result = result;
  }

  /** Handles a trigger or tick that arrived during the probe. */
  #after(key: string, missed: boolean): void {
    const w = this.state.workers.get(key);
    if (!w) return;
    if (w.wanted) this.#actor.after(1, 'prober.trigger', key);
    else if (missed) this.#probe(key, this.state.workers.edit(key)!);
  }

  /**
   * Sets a container's `started` and `ready` from its probes. Triggers an extra probe when it is
   * not ready.
   * Models: UpdatePodStatus
   */
  probed(pod: Pod, s: ContainerStatus, init: boolean): ContainerStatus {
    const started = this.#isStarted(pod, s);
    const spec = containerNamed(pod, s.name ?? '');
    if (init && spec && !isSidecar(spec)) {
      const done = s.state?.terminated?.exitCode === 0;
      return { ...s, started, ready: done };
    }
    if (!started) return { ...s, started, ready: false };
    return { ...s, started, ready: this.#isReady(pod, s, spec) };
  }

  #isStarted(pod: Pod, s: ContainerStatus): boolean {
    if (!s.state?.running) return false;
    const result = this.state.results.get(`startup ${s.containerID}`);
    if (result !== undefined) return result === true;
    const old = this.#options.statusOf(pod.metadata!.uid!) ?? pod.status;
    const before = old && statusNamed(old, s.name ?? '');
    if (before?.containerID === s.containerID && before?.started) return true;
    return !this.state.workers.has(`${pod.metadata!.uid}/${s.name}/startup`);
  }

  #isReady(pod: Pod, s: ContainerStatus, spec: AnyContainer | undefined): boolean {
    if (!s.state?.running) return false;
    const result = this.state.results.get(`readiness ${s.containerID}`);
    if (result === true) return true;
    const key = `${pod.metadata!.uid}/${s.name}/readiness`;
    let ready = !this.state.workers.has(key);
    if (!ready) this.#trigger(key);
    const startedAt = parseRfc3339(s.state.running.startedAt ?? '') ?? 0;
    if (startedAt > 0 && startedAt < this.state.startedAt - RESTART_GRACE_US) {
      if (!ready && result === undefined) ready = true;
      const was = pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True');
      if (spec?.readinessProbe && !was) ready = false;
    }
    return ready;
  }
}

function periodOf(probe: Probe): number {
  return (probe.periodSeconds ?? 10) * SECOND;
}

/** Returns the runtime call for a probe. */
function callOf(containerID: string, c: AnyContainer, probe: Probe): CriCall {
  const id = containerID.slice('containerd://'.length);
  const timeoutUs = (probe.timeoutSeconds ?? 1) * SECOND;
  if (probe.exec)
    return { call: 'exec', id, command: expandStatic(probe.exec.command, c), timeoutUs };
  const target = probe.httpGet?.port ?? probe.tcpSocket?.port ?? probe.grpc?.port;
  const port = portOf(c, target) ?? 0;
  const host = probe.tcpSocket?.host;
  if (!probe.httpGet) return { call: 'connect', id, port, timeoutUs, ...(host && { host }) };
  return { call: 'connect', id, port, timeoutUs, ...requestOf(probe.httpGet) };
}
