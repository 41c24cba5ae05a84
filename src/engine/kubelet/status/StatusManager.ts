import { equalJson } from '../../go/json/jsonValue.ts';
import type { ContainerStatus } from '../../api/core/pod/containerFields.ts';
import type { Pod, PodCondition, PodStatus } from '../../api/core/pod/fields.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { initContainersOf, containersOf, isSidecar, isTerminalPhase } from '../podSpec.ts';
import { isOwnCondition, readyConditions } from './conditionsOf.ts';
import { statusPatch } from './statusPatch.ts';
import { uidOnNode } from '../../api/core/pod/mirror.ts';

/** The last status that the kubelet reported for a Pod. */
interface Said {
  readonly pod: Pod;
  readonly status: PodStatus;
  readonly version: number;
  /** True when the Pod is fully cleaned up on the node. */
  readonly finished: boolean;
  /** Version that the API server has. */
  readonly written: number;
  /** The status in the API server's last response. */
  readonly stored: PodStatus | undefined;
  readonly cause: number;
  readonly root: number;
}

interface Writing {
  readonly uid: string;
  readonly version: number;
}

/** Delay between a change and its write to the API server. */
const NOTICE_US = MS;

/** Delay before a failed write is retried. */
const RETRY_US = 10 * SECOND;

/** Interval at which statuses are compared with the API server's. Models: syncPeriod */
const RECONCILE_US = 10 * SECOND;

/** The status manager's dependencies in the kubelet. */
export interface StatusManagerOptions {
  /** Returns the newest API object of a Pod, which for a static Pod is its mirror; undefined when there is none. */
  readonly podOf: (uid: string) => Pod | undefined;
  /** Whether containers of the Pod may still run. */
  readonly mayRun: (uid: string) => boolean;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'status', StatusManager> {}
}

/**
 * Writes Pod statuses to the API server, one at a time, and deletes a Pod that is marked for
 * deletion once it is cleaned up. Patches are based on the last read, with no GET before each
 * write.
 * Models: pkg/kubelet/status/status_manager.go
 */
export class StatusManager implements Part {
  readonly state = {
    said: new PMap<string, Said>(),
    /** Pods to be written, oldest first. */
    queue: new PMap<number, string>(),
    queued: new PMap<string, number>(),
    seq: 0,
    busy: false,
    scheduled: false,
  };
  readonly handlers = {
    sync: () => this.#sync(),
    patched: (a: Answer<Writing>) => this.#patched(a),
    deleted: (a: Answer<Writing>) => this.#deleted(a),
    retry: (uid: string) => this.#enqueue(uid),
    reconcile: (uid: string) => this.#reconcile(uid),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #options: StatusManagerOptions;

  constructor(actor: Actor, api: ApiClient, options: StatusManagerOptions) {
    this.#actor = actor;
    this.#api = api;
    this.#options = options;
    actor.addPart('status', this);
  }

  onStart(): void {
    const s = this.state;
    s.said.clear();
    s.queue.clear();
    s.queued.clear();
    s.busy = false;
    s.scheduled = false;
  }

  /** Returns the last reported status of a Pod. */
  get(uid: string): PodStatus | undefined {
    return this.state.said.get(uid)?.status;
  }

  /** Sets a Pod's status. An equal status is not written again unless the Pod is ending. */
  set(pod: Pod, status: PodStatus, finished = false): void {
    const uid = pod.metadata!.uid!;
    const said = this.state.said.get(uid);
    const old = said?.status ?? pod.status ?? {};
    const next = timed(status, old, rfc3339(this.#actor.now));
    const force = pod.metadata?.deletionTimestamp !== undefined || finished;
    if (said && !force && equalJson(said.status, next)) return;
    if (said && force && said.finished && equalJson(said.status, next)) return;
    const { cause, root } = this.#actor.sim;
    this.state.said.set(uid, {
      pod,
      status: next,
      version: (said?.version ?? 0) + 1,
      finished: finished || (said?.finished ?? false),
      written: said?.written ?? 0,
      stored: said?.stored,
      cause,
      root,
    });
    this.#enqueue(uid);
  }

  /** Sets a single condition, as when the sandbox of a starting Pod is up. */
  setCondition(pod: Pod, type: string, status: 'True' | 'False'): void {
    const now = this.get(pod.metadata!.uid!) ?? pod.status ?? {};
    const observedGeneration = pod.metadata?.generation ?? 1;
    const fresh: PodCondition = { type, status, observedGeneration };
    const others = now.conditions ?? [];
    const at = others.findIndex((c) => c.type === type);
    const conditions = at < 0 ? [...others, fresh] : others.with(at, fresh);
    this.set(pod, { ...now, conditions, observedGeneration });
  }

  /** Applies the result of a readiness probe. Models: SetContainerReadiness */
  setReady(pod: Pod, containerID: string, ready: boolean): void {
    this.#setContainer(pod, containerID, (s) => (s.ready === ready ? s : { ...s, ready }), true);
  }

  /** Applies the result of a startup probe. Models: SetContainerStartup */
  setStarted(pod: Pod, containerID: string, started: boolean): void {
    const change = (s: ContainerStatus): ContainerStatus =>
      s.started === started ? s : { ...s, started };
    this.#setContainer(pod, containerID, change, false);
  }

  #setContainer(
    pod: Pod,
    containerID: string,
    change: (s: ContainerStatus) => ContainerStatus,
    conditions: boolean,
  ): void {
    const now = this.get(pod.metadata!.uid!);
    if (!now) return;
    const one = (s: ContainerStatus): ContainerStatus =>
      s.containerID === containerID ? change(s) : s;
    const main = (now.containerStatuses ?? []).map(one);
    const init = now.initContainerStatuses?.map(one);
    const same =
      main.every((s, i) => s === now.containerStatuses?.[i]) &&
      (init ?? []).every((s, i) => s === now.initContainerStatuses?.[i]);
    if (same) return;
    const status: PodStatus = {
      ...now,
      containerStatuses: main,
      ...(init ? { initContainerStatuses: init } : {}),
    };
    this.set(pod, conditions ? withReadiness(pod, status) : status);
  }

  /** Sets the final status: marks the remaining containers as terminated. Models: TerminatePod */
  terminate(pod: Pod, statusAtRequest?: PodStatus): void {
    const now = this.get(pod.metadata!.uid!) ?? pod.status ?? {};
    const status: PodStatus = {
      ...now,
      ...(now.containerStatuses && initializedBefore(pod, statusAtRequest ?? now)
        ? { containerStatuses: now.containerStatuses.map(ended) }
        : {}),
      ...(now.initContainerStatuses
        ? { initContainerStatuses: endedInit(now.initContainerStatuses) }
        : {}),
      phase: isTerminalPhase(now.phase) ? now.phase! : 'Failed',
    };
    this.set(pod, status, true);
  }

  /** Drops the status of a Pod whose API object was deleted. */
  forget(uid: string): void {
    this.state.said.delete(uid);
    const seq = this.state.queued.get(uid);
    if (seq !== undefined) this.state.queue.delete(seq);
    this.state.queued.delete(uid);
  }

  /** Requeues a finished Pod after its object changed or was marked for deletion. */
  reconsider(uid: string): void {
    const said = this.state.said.get(uid);
    if (said?.finished) this.#enqueue(uid);
  }

  /** Writes the status of a static Pod to its new mirror. */
  rewrite(uid: string): void {
    if (this.state.said.change(uid, (said) => ({ ...said, stored: undefined }))) this.#enqueue(uid);
  }

  /** Schedules a rewrite when another client changed status that the kubelet owns. */
  observe(pod: Pod): void {
    const said = this.state.said.get(uidOnNode(pod));
    if (!said || said.written !== said.version || sameOwn(said.status, pod.status ?? {})) return;
    // A patch against the stored status would leave removed conditions without their fields.
    const isRemoved =
      pod.status?.startTime && !pod.status.conditions?.some((c) => c.type === 'Ready');
    if (isRemoved) this.state.said.set(uidOnNode(pod), { ...said, stored: undefined });
    const wait = RECONCILE_US - (this.#actor.now % RECONCILE_US);
    this.#actor.after(wait, 'status.reconcile', uidOnNode(pod));
  }

  /** Models: needsReconcile */
  #reconcile(uid: string): void {
    const said = this.state.said.get(uid);
    const pod = this.#options.podOf(uid);
    if (!said || !pod || sameOwn(said.status, pod.status ?? {})) return;
    this.state.said.set(uid, { ...said, stored: undefined });
    this.#enqueue(uid);
  }

  #enqueue(uid: string): void {
    const s = this.state;
    if (!s.queued.has(uid)) {
      s.queued.set(uid, ++s.seq);
      s.queue.set(s.seq, uid);
    }
    if (s.busy || s.scheduled) return;
    s.scheduled = true;
    this.#actor.after(NOTICE_US, 'status.sync', undefined);
  }

  #sync(): void {
    const s = this.state;
    s.scheduled = false;
    while (!s.busy) {
      const first = s.queue.firstKey();
      if (first === undefined) return;
      const uid = s.queue.get(first)!;
      s.queue.delete(first);
      s.queued.delete(uid);
      this.#write(uid);
    }
  }

  #write(uid: string): void {
    const said = this.state.said.get(uid);
    const pod = this.#options.podOf(uid);
    if (!said || !pod) return;
    this.#actor.sim.because(said.cause, said.root);
    const merged = this.#merged(uid, said, pod);
    const patch = statusPatch(said.stored ?? pod.status ?? {}, merged);
    if (!patch) {
      this.#done(uid, said.version);
      this.#deleteIfOver(uid);
      return;
    }
    this.state.busy = true;
    const { namespace, name } = pod.metadata!;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/status`;
    const data: Writing = { uid, version: said.version };
    this.#api.strategicPatch(
      path,
      { metadata: { uid: pod.metadata!.uid }, status: patch },
      'status.patched',
      data,
    );
  }

  /** Keeps other writers' conditions, and delays a terminal phase until all containers stop. */
  #merged(uid: string, said: Said, pod: Pod): PodStatus {
    const stored = said.stored ?? pod.status ?? {};
    const foreign = (pod.status?.conditions ?? []).filter((c) => !isOwnCondition(c.type));
    const own = (said.status.conditions ?? []).filter((c) => isOwnCondition(c.type));
    const ends = isTerminalPhase(said.status.phase) && !isTerminalPhase(stored.phase);
    const held = ends && this.#options.mayRun(uid);
    const target = (said.status.conditions ?? []).filter((c) => c.type === 'DisruptionTarget');
    const others =
      ends && !held && target.length > 0
        ? [...foreign.filter((c) => c.type !== 'DisruptionTarget'), ...target]
        : foreign;
    const status = { ...said.status, conditions: [...others, ...own] };
    if (!held) return status;
    const { reason: _, message: __, ...rest } = status;
    return {
      ...rest,
      ...(stored.phase ? { phase: stored.phase } : {}),
      ...(stored.reason ? { reason: stored.reason } : {}),
      ...(stored.message ? { message: stored.message } : {}),
    };
  }

  #patched({ response, data }: Answer<Writing>): void {
    this.state.busy = false;
    if (response.code === 200) {
      this.#done(data.uid, data.version, (response.body as Pod).status);
      this.#deleteIfOver(data.uid);
    } else if (response.code !== 404 && response.code !== 409) {
      this.#actor.after(RETRY_US, 'status.retry', data.uid);
    }
    this.#sync();
  }

  #done(uid: string, version: number, stored?: PodStatus): void {
    const said = this.state.said.get(uid);
    if (said)
      this.state.said.set(uid, { ...said, written: version, stored: stored ?? said.stored });
  }

  /** Models: canBeDeleted */
  #deleteIfOver(uid: string): void {
    const said = this.state.said.get(uid);
    const pod = this.#options.podOf(uid);
    if (!said?.finished || said.written !== said.version || !pod) return;
    if (pod.metadata?.deletionTimestamp === undefined) return;
    if (!isTerminalPhase((said.stored ?? pod.status)?.phase)) return;
    const { namespace, name } = pod.metadata;
    const options = { gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid } };
    const data: Writing = { uid, version: said.version };
    this.state.busy = true;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    this.#api.delete(path, options, 'status.deleted', data);
  }

  #deleted({ response, data }: Answer<Writing>): void {
    this.state.busy = false;
    if (response.code === 0 || response.code >= 500) {
      this.#actor.after(RETRY_US, 'status.retry', data.uid);
    }
    this.#sync();
  }
}

/** Sets times of transition and of start. */
function timed(status: PodStatus, old: PodStatus, now: string): PodStatus {
  const conditions = (status.conditions ?? []).map((c) => {
    if (!isOwnCondition(c.type) && c.type !== 'DisruptionTarget') return c;
    const before = old.conditions?.find((o) => o.type === c.type);
    const since = before?.status === c.status ? before?.lastTransitionTime : undefined;
    if (since !== undefined && c.lastTransitionTime === since) return c;
    return { ...c, lastTransitionTime: since ?? now };
  });
  return { ...status, conditions, startTime: old.startTime ?? status.startTime ?? now };
}

/** Whether the conditions that the kubelet owns are equal. */
function sameOwn(said: PodStatus, seen: PodStatus): boolean {
  return (said.conditions ?? []).every(
    (c) =>
      !isOwnCondition(c.type) ||
      seen.conditions?.find((o) => o.type === c.type)?.status === c.status,
  );
}

function withReadiness(pod: Pod, status: PodStatus): PodStatus {
  const all = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const map = new Map(all.map((s) => [s.name ?? '', s]));
  const observedGeneration = pod.metadata?.generation ?? 1;
  const fresh = readyConditions(pod, map, status.phase ?? '');
  const conditions = (status.conditions ?? []).map((c) => {
    const v = fresh.find((f) => f.type === c.type);
    return v ? ({ ...v, observedGeneration } as PodCondition) : c;
  });
  return { ...status, conditions };
}

const LOST = {
  exitCode: 137,
  reason: 'ContainerStatusUnknown',
  message: 'The container could not be located when the pod was terminated',
};

function ended(s: ContainerStatus): ContainerStatus {
  return s.state?.terminated ? s : { ...s, state: { terminated: LOST } };
}

function endedInit(all: readonly ContainerStatus[]): readonly ContainerStatus[] {
  const begun = all.findLastIndex((s) => !s.state?.waiting || s.lastState?.terminated);
  return all.map((s, i) => (i <= Math.max(begun, 0) ? ended(s) : s));
}

/** Whether ordinary containers may have run. Models: hasPodInitialized */
function initializedBefore(pod: Pod, status: PodStatus): boolean {
  const inits = initContainersOf(pod);
  if (inits.length === 0) return true;
  const names = new Set(containersOf(pod).map((c) => c.name));
  const begun = (status.containerStatuses ?? []).some(
    (s) => names.has(s.name) && (s.lastState?.terminated || !s.state?.waiting),
  );
  if (begun) return true;
  const last = status.initContainerStatuses?.at(-1);
  const spec = inits.at(-1)!;
  if (!last) return false;
  if (isSidecar(spec)) return last.state?.running !== undefined && last.started === true;
  return (last.lastState?.terminated ?? last.state?.terminated)?.exitCode === 0;
}
