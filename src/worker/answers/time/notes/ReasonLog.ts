import type { KubeEvent } from '../../../../engine/api/core/event/fields.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { WORKLOAD_RESOURCES } from '../../../../engine/api/helpers/podTemplate.ts';
import type { Cluster } from '../../../../engine/Cluster.ts';
import { controllerOf } from '../../../../engine/controllers/common/controllerRef.ts';
import { allContainersOf } from '../../../../engine/kubelet/podSpec.ts';
import type { RequestFailure } from '../../../../engine/network/sockets/RequestFailure.ts';
import type { NewContainer } from '../../../../engine/runtime/Cri.ts';
import type { Reason, Reasons } from '../../../../engine/sim/Reason.ts';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import type { FieldPath, ObjectField, Worded } from '../../../../protocol/problems.ts';
import type { Change, Stored } from '../../../read/ObjectSource.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { imageFailure, imageIn } from '../../image/podImage.ts';
import { refusedIn, reportedObjections } from '../../rulings/messages.ts';
import type { WaitCause, WordedFailure } from './FailureWords.ts';
import { FailureWords } from './FailureWords.ts';
import { Vacancies } from './Vacancies.ts';

interface Message {
  readonly message: string;
}

/** A real cluster has only the message. */
interface Wait extends Message {
  readonly cause: WaitCause | undefined;
}

/** Requests of one row that have failed for the same reason, from the end of the first to that of the last. */
export interface FailedRequests {
  readonly failure: RequestFailure;
  readonly place: ObjectField | undefined;
  /** The cause, if the objects tell it better than the failure. */
  readonly says?: Worded;
  /** The status with which the Pod has responded, if it is the Pod's own call that has failed. */
  readonly relayedAs: number | undefined;
  readonly from: number;
  until: number;
}

/** The trace's reasons, and those that components write into a status or an Event. */
interface Logged extends Reasons {
  requestsFailed: FailedRequests;
  unschedulable: Wait & { readonly pod: Pod };
  waiting: Wait & { readonly reason: string; readonly container: string };
  FailedMount: Message;
  FailedCreate: Message;
  FailedPreStopHook: { readonly fieldPath: string };
  replaced: { readonly by: string };
  ended: WordedFailure;
  /** Is about `UID/CONTAINER`, or `UID/` for the sandbox. */
  refused: WordedFailure;
}

/** A reason with the time at which it was stated, µs. */
type Stated<Is extends keyof Logged> = Logged[Is] & { readonly at: number };

/** Of one kind about one thing, the first and the last half of this many are kept. */
const REPEATS_MAX = 200;
const REASONS_MAX = 10_000;

/** A reason of the same kind is stored again after this time, because its details may have changed. */
const SAME_FAILURE_US = 10 * SECOND;

const CITED = new Set([
  ...WORKLOAD_RESOURCES.values(),
  'horizontalpodautoscalers',
  'poddisruptionbudgets',
  'services',
]);

/** The notes for these reasons say more than a problem's clause does. */
const TOLD_BY_RULES = new Set<WordedFailure['is']>([
  'exited',
  'finished',
  'described',
  'probeFailed',
  'hookFailed',
  'outOfMemory',
]);

/** Collects why components acted during a recording, and the objects whose fields notes cite. */
export class ReasonLog {
  readonly #follows: (podUid: string) => boolean;
  readonly #cluster: Cluster | undefined;
  readonly #words: FailureWords | undefined;
  /** The most recently extended list is last. */
  readonly #reasons = new Map<string, { readonly at: number }[]>();
  /** Rules ask for every kind about every Pod, and most kinds never occur. */
  readonly #kinds = new Set<keyof Logged>();
  readonly #objects = new Map<string, Stored>();
  readonly #pods = new Map<string, { object: Pod; readonly started: Map<string, NewContainer> }>();
  readonly #vacancies = new Vacancies();
  #count = 0;
  /** When a followed Pod last changed while it was terminating. */
  #terminatingAt = 0;

  /** `cluster` is the copy that is recorded. A real cluster has none, and states only what its objects say. */
  constructor(follows: (podUid: string) => boolean, cluster?: Cluster) {
    this.#follows = follows;
    this.#cluster = cluster;
    this.#words = cluster && new FailureWords(cluster);
    if (cluster) cluster.sim.trace.onReason = (reason) => this.#hear(reason, cluster.sim.now);
  }

  /** Reads the change of an API object. */
  changed({ resource, old, object }: Change, at: number): void {
    if (CITED.has(resource)) {
      if (object) this.#objects.set(objectKey(object), object);
      else if (old) this.#objects.delete(objectKey(old));
    } else if (resource === 'pods' && object) this.#readPod(object as Pod, at);
    else if (resource === 'events' && object) this.#readEvent(object as KubeEvent, at);
  }

  /** Takes a failed request of a Pod, by its uid, or of a Service. `locate` is called only for a new reason. */
  requestFailed(
    row: string,
    stated: Pick<FailedRequests, 'failure' | 'relayedAs'>,
    at: number,
    explain: () => Pick<FailedRequests, 'place' | 'says'>,
  ): void {
    const last = this.about('requestsFailed', row).at(-1);
    const isSame = last?.failure.is === stated.failure.is && last.relayedAs === stated.relayedAs;
    if (isSame && at - last.at < SAME_FAILURE_US) last.until = at;
    else this.#add('requestsFailed', row, { ...stated, ...explain(), at, from: at, until: at });
  }

  /** Forgets the Pods that are no longer followed, and the reasons that newer ones have outdated. */
  dropBefore(at: number): void {
    for (const uid of this.#pods.keys()) if (!this.#follows(uid)) this.#pods.delete(uid);
    this.#vacancies.keep(this.#follows);
    for (const list of this.#reasons.values()) {
      const outdated = list.findLastIndex((each) => each.at < at);
      this.#count -= list.splice(0, outdated).length;
    }
  }

  /** Returns the reasons of one kind about a run's ID, else a Pod's uid, else an object. A sync goes by the µs of its write. */
  about<Is extends keyof Logged>(is: Is, subject: string): readonly Stated<Is>[] {
    if (!this.#kinds.has(is)) return [];
    return (this.#reasons.get(`${is} ${subject}`) ?? []) as Stated<Is>[];
  }

  /** Returns a workload, a Service, an autoscaler or a disruption budget as it is now. */
  object(key: string): Stored | undefined {
    return this.#objects.get(key);
  }

  /** Returns the field of a workload behind the message with which its Pods were refused. */
  refusedField(workload: Stored, message: string): FieldPath | undefined {
    if (this.#words) return this.#words.refusedField(workload, message);
    const judged = refusedIn(message, workload);
    const { field } = reportedObjections(message, judged)[0]!;
    return field.length > 0 ? [...judged.at, ...field] : undefined;
  }

  /** Returns a Pod as it was last seen. */
  pod(uid: string): Pod {
    return this.#pods.get(uid)?.object ?? {};
  }

  /** Returns the uid of a Pod's controller. Its name can pass to another object. */
  ownerUid(uid: string): string | undefined {
    return controllerOf(this.pod(uid))?.uid;
  }

  /** Returns what the runtime started for a run. */
  started(uid: string, run: string): NewContainer | undefined {
    return this.#pods.get(uid)?.started.get(run);
  }

  #hear(reason: Reason, at: number): void {
    if (reason.is === 'lateSync') {
      // The syncs of a busy cluster would crowd out all other reasons.
      if (
        at - this.#terminatingAt < reason.periodUs + MINUTE &&
        this.about(reason.is, String(at)).length === 0
      )
        this.#add(reason.is, String(at), { ...reason, at });
    } else if (reason.is === 'counted') this.#vacancies.count(reason);
    else if ('object' in reason) this.#add(reason.is, reason.object, { ...reason, at });
    else if (this.#follows(reason.pod))
      this.#add(reason.is, 'run' in reason ? reason.run : reason.pod, { ...reason, at });
  }

  #add<Is extends keyof Logged>(is: Is, subject: string, stated: Stated<Is>): void {
    const key = `${is} ${subject}`;
    const list = this.#reasons.get(key) ?? [];
    this.#kinds.add(is);
    this.#reasons.delete(key);
    this.#reasons.set(key, list);
    if (list.push(stated) > REPEATS_MAX) list.splice(REPEATS_MAX / 2, 1);
    else this.#count++;
    for (const [oldest, { length }] of this.#reasons) {
      if (this.#count <= REASONS_MAX) break;
      this.#reasons.delete(oldest);
      this.#count -= length;
    }
  }

  #readPod(object: Pod, at: number): void {
    const uid = object.metadata?.uid ?? '';
    if (!this.#follows(uid)) return;
    if (object.metadata?.deletionTimestamp) this.#terminatingAt = at;
    const lost = this.#pods.has(uid) ? undefined : this.#vacancies.fill(object);
    if (lost) this.#add('replaced', lost, { at, by: uid });
    const started = this.#pods.get(uid)?.started ?? new Map<string, NewContainer>();
    this.#pods.set(uid, { object, started });
    this.#readRuntime(object, started, at);
    const [oldest = ''] = started.keys();
    if (started.size > REPEATS_MAX) started.delete(oldest);
    this.#readWaits(object, uid, at);
  }

  #readWaits(pod: Pod, uid: string, at: number): void {
    const { conditions, initContainerStatuses, containerStatuses } = pod.status ?? {};
    const rejection = conditions?.find((c) => c.reason === 'Unschedulable');
    if (rejection) {
      const { message = '' } = rejection;
      const last = this.about('unschedulable', uid).at(-1);
      const cause = last?.message === message ? last.cause : this.#words?.ofWait(pod);
      this.#add('unschedulable', uid, { at, message, cause, pod });
    }
    for (const status of [...(initContainerStatuses ?? []), ...(containerStatuses ?? [])]) {
      const { name = '', state } = status;
      const { reason = '', message } = state?.waiting ?? {};
      if (!message) continue;
      const cause = imageFailure(status) && this.#words?.ofWait(pod, imageIn(pod, name) ?? '');
      this.#add('waiting', uid, { at, reason, message, container: name, cause });
    }
  }

  #readRuntime(pod: Pod, started: Map<string, NewContainer>, at: number): void {
    const uid = pod.metadata?.uid ?? '';
    const runtime = this.#cluster?.runtimes.find(
      (r) => r.machine === pod.spec?.nodeName,
    )?.containerd;
    if (!runtime || !this.#words) return;
    const { reasons } = runtime.processes;
    for (const { id } of runtime.containersOf(uid)) {
      const spec = runtime.state.specs.get(id);
      if (!spec) continue;
      started.set(id, spec);
      const reason = reasons.ofRun(id);
      if (reason && !TOLD_BY_RULES.has(reason.is) && this.about('ended', id).length === 0)
        this.#add('ended', id, { ...this.#words.of(pod, spec.name, reason, spec.env), at });
    }
    for (const { name = '' } of [{ name: '' }, ...allContainersOf(pod)]) {
      const reason = reasons.ofRefused(uid, name);
      const subject = `${uid}/${name}`;
      if (reason && this.about('refused', subject).at(-1)?.is !== reason.is)
        this.#add('refused', subject, { ...this.#words.of(pod, name, reason), at });
    }
  }

  #readEvent({ reason, message = '', involvedObject }: KubeEvent, at: number): void {
    const { uid = '', fieldPath = '', kind, namespace, name } = involvedObject ?? {};
    if (reason === 'FailedPreStopHook') this.#add(reason, uid, { at, fieldPath });
    // A failed sandbox does not change the Pod's status.
    const pod = reason === 'FailedCreatePodSandBox' && this.#pods.get(uid);
    if (pod) this.#readRuntime(pod.object, pod.started, at);
    if (reason === 'FailedMount') this.#add(reason, uid, { at, message });
    if (reason === 'FailedCreate')
      this.#add(reason, `${kind}/${namespace}/${name}`, { at, message });
  }
}
