import type { Container, ContainerStatus } from '../../../engine/api/core/pod/containerFields.ts';
import type { Pod, PodSpec } from '../../../engine/api/core/pod/fields.ts';
import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import { isTerminalPhase } from '../../../engine/kubelet/podSpec.ts';
import { statusNamed } from '../../../engine/kubelet/status/statusNamed.ts';
import { containersOf } from '../../../engine/runtime/calls/podSources.ts';
import type { PodText } from '../../../engine/runtime/calls/podTexts.ts';
import { podTexts } from '../../../engine/runtime/calls/podTexts.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { NamedHost } from '../../../engine/runtime/calls/namedHosts.ts';
import { namedHosts } from '../../../engine/runtime/calls/namedHosts.ts';
import { Revisions } from '../rollout/Revisions.ts';
import type { Rolled } from '../rollout/Rolled.ts';
import type { Evidence } from './Evidence.ts';
import { matchesTemplate } from './matchesTemplate.ts';
import { Subject } from './Subject.ts';

/** The fields of several kinds of workloads. */
export type WorkloadObject = Stored & {
  readonly revision?: number;
  readonly spec?: {
    readonly paused?: boolean;
    readonly suspend?: boolean;
    readonly activeDeadlineSeconds?: number;
    readonly jobTemplate?: { readonly spec?: { readonly activeDeadlineSeconds?: number } };
    readonly volumeClaimTemplates?: readonly Stored[];
    readonly podManagementPolicy?: string;
    readonly updateStrategy?: {
      readonly type?: string;
      readonly rollingUpdate?: { readonly partition?: number };
    };
  };
  readonly status?: {
    readonly updateRevision?: string;
    readonly conditions?: readonly Partial<
      Record<
        'type' | 'status' | 'reason' | 'message' | 'lastUpdateTime' | 'lastTransitionTime',
        string
      >
    >[];
  };
};

/** A container of the template, with its field in the workload. */
export interface TemplateContainer {
  readonly container: Container;
  readonly name: string;
  readonly field: FieldPath;
}

/** That container in one Pod. */
export interface PodContainer extends TemplateContainer {
  readonly pod: Pod;
  readonly status: ContainerStatus;
}

const SPEC_FIELDS: Readonly<Record<string, FieldPath>> = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
};

const isLive = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined && !isTerminalPhase(status?.phase);

const isTroubled = (s: ContainerStatus): boolean => !s.ready || Boolean(s.restartCount);

const hasTrouble = ({ status }: Pod) =>
  status?.containerStatuses?.some(isTroubled) || status?.initContainerStatuses?.some(isTroubled);

/** Returns a condition of a workload or a Pod if it has this status. */
export function conditionOf(o: Pick<WorkloadObject, 'status'>, type: string, status = 'True') {
  return o.status?.conditions?.find((c) => c.type === type && c.status === status);
}

export function isReady(pod: Pod): boolean {
  return conditionOf(pod, 'Ready') !== undefined;
}

/** A workload, or a Pod without one. Each list is read when a rule first asks for it. */
export class WorkloadSubject extends Subject<WorkloadObject> {
  readonly kind = this.object.kind ?? '';
  readonly spec: PodSpec = templateOf(this.object)?.spec ?? {};
  readonly labels = templateOf(this.object)?.metadata?.labels ?? {};
  /** The field of `spec` in the workload. */
  readonly field: FieldPath = SPEC_FIELDS[this.kind] ?? ['spec', 'template', 'spec'];
  /** Its Pods may fail and be tried again. */
  readonly isJob = this.kind === 'Job' || this.kind === 'CronJob';
  /** Its spec has changed since its creation. */
  readonly isEdited = (this.object.metadata?.generation ?? 1) > 1;
  /** It replaces its Pods, also broken ones, when its template changes. */
  readonly replacesPods = ['Deployment', 'DaemonSet'].includes(this.kind) && this.#rollsOut();
  #makers: readonly WorkloadObject[] | undefined;
  #all: readonly Pod[] | undefined;
  #pods: readonly Pod[] | undefined;
  #troubled: readonly PodContainer[] | undefined;
  #texts: readonly PodText[] | undefined;
  #hosts: readonly NamedHost[] | undefined;

  /** The objects that create its Pods: its ReplicaSets (the newest first), its Jobs, or itself. */
  get makers(): readonly WorkloadObject[] {
    const kind = { Deployment: 'ReplicaSet', CronJob: 'Job' }[this.kind];
    return (this.#makers ??= kind ? this.#newestFirst(kind) : [this.object]);
  }

  /** Its Pods of all revisions and phases. */
  get allPods(): readonly Pod[] {
    if (this.kind === 'Pod') return [this.object as Pod];
    return (this.#all ??= this.makers.flatMap((o) => this.evidence.ownedBy<Pod>(o, 'Pod')));
  }

  /** The Pods that have not ended, and that neither a rollout nor the user has to replace. */
  get pods(): readonly Pod[] {
    return (this.#pods ??= this.allPods.filter(isLive).filter(this.#isCurrent()));
  }

  /** The Pods of its present template that have failed. */
  get failedPods(): readonly Pod[] {
    const failed = this.allPods.filter((pod) => pod.status?.phase === 'Failed');
    return failed.length > 0 ? failed.filter(this.#isCurrent()) : [];
  }

  /** Its Pods stay as they are when its template changes. */
  get keepsPods(): boolean {
    const { paused, updateStrategy } = this.object.spec ?? {};
    return (
      /^(?:Replica|CronJob)/.test(this.kind) ||
      paused === true ||
      updateStrategy?.type === 'OnDelete'
    );
  }

  /** The Pods whose calls count: `pods`, and those of a Job that have failed. */
  get callers(): readonly Pod[] {
    if (!this.isJob || this.makers.every((job) => conditionOf(job, 'Complete'))) return this.pods;
    return [...this.pods, ...this.failedPods];
  }

  /** The Pods of an earlier template: those that a rollout is going to replace, or else the troubled ones. */
  get oldPods(): readonly Pod[] {
    const current = new Set(this.pods);
    return this.allPods.filter((pod) => isLive(pod) && !current.has(pod));
  }

  /** The number of Pods that it wants and that do not exist. */
  get lacking(): number {
    if (this.kind === 'Pod' || this.object.spec?.suspend || this.object.spec?.paused) return 0;
    const present = this.pods.length + (this.keepsPods ? this.oldPods.length : 0);
    if (!this.isJob) return Math.max(0, rolloutOf(this.object).wanted - present);
    const isOpen = (job: WorkloadObject) =>
      !conditionOf(job, 'Complete') && !conditionOf(job, 'Failed');
    return present === 0 && this.makers.some(isOpen) ? 1 : 0;
  }

  /** It is a CronJob that will run again. */
  get isScheduled(): boolean {
    return this.kind === 'CronJob' && !this.object.spec?.suspend;
  }

  /** It has Pods or is going to get some, so its template must work. */
  get wantsPods(): boolean {
    return this.pods.length > 0 || this.isScheduled || this.lacking > 0;
  }

  /** An edit of its template is a whole fix, because no broken Pod stays. */
  get takesEdits(): boolean {
    return this.replacesPods || (this.isScheduled && this.pods.length === 0);
  }

  /** The key of its Pods' ServiceAccount. */
  get account(): string {
    return this.keyOf('ServiceAccount', this.spec.serviceAccountName || 'default');
  }

  /** A Pod of its template, before admission. */
  get nextPod(): Pod {
    const metadata = { ...templateOf(this.object)?.metadata, namespace: this.namespace };
    return { metadata, spec: this.spec };
  }

  /** It is a Pod of `kubectl run`. */
  get isByHand(): boolean {
    const managers = this.object.metadata?.managedFields ?? [];
    return this.kind === 'Pod' && managers.some((entry) => entry.manager === 'kubectl-run');
  }

  get containers(): readonly TemplateContainer[] {
    return containersOf(this.spec).map(({ container, field }) => ({
      container,
      name: container.name ?? '',
      field: [...this.field, ...field],
    }));
  }

  /** The containers of `pods` that are not ready or have restarted. */
  get troubled(): readonly PodContainer[] {
    return (this.#troubled ??= this.containersIn(this.pods.filter(hasTrouble)).filter((c) =>
      isTroubled(c.status),
    ));
  }

  /** Its variables, arguments and mounted files, as the objects have them now. */
  get texts(): readonly PodText[] {
    return (this.#texts ??= podTexts(this.evidence, this.namespace, this.spec));
  }

  /** The hosts that its variables, arguments and mounted files name. */
  get hosts(): readonly NamedHost[] {
    return (this.#hosts ??= namedHosts(
      this.evidence,
      this.namespace,
      templateOf(this.object) ?? {},
    ));
  }

  containersIn(pods: readonly Pod[]): readonly PodContainer[] {
    if (pods.length === 0) return [];
    return this.containers.flatMap((c) =>
      pods.flatMap((pod) => {
        const status = statusNamed(pod.status ?? {}, c.name);
        return status ? { ...c, pod, status } : [];
      }),
    );
  }

  /** Returns the keys of the claims of its first Pod, or of its template. */
  claims(): readonly string[] {
    const replaced = this.object.spec?.volumeClaimTemplates?.map((claim) => claim.metadata?.name);
    const own = this.spec.volumes?.filter(({ name }) => !replaced?.includes(name));
    return ((this.pods[0] ? this.pods[0].spec?.volumes : own) ?? []).flatMap(
      ({ persistentVolumeClaim: c }) => (c ? this.keyOf('PersistentVolumeClaim', c.claimName) : []),
    );
  }

  override next(): readonly string[] {
    return [
      ...this.claims(),
      ...this.hosts.flatMap(({ service, meant }) => service || (meant?.object ?? [])),
    ];
  }

  #rollsOut(): boolean {
    const { paused, updateStrategy: strategy } = this.object.spec ?? {};
    return !paused && strategy?.type !== 'OnDelete' && !strategy?.rollingUpdate?.partition;
  }

  #newestFirst(kind: string): readonly WorkloadObject[] {
    const owned = this.evidence.ownedBy<WorkloadObject>(this.object, kind);
    const revisions = new Revisions(this.object as Rolled, kind === 'Job' ? [] : owned);
    return owned.toReversed().sort((a, b) => revisions.numberOf(b) - revisions.numberOf(a));
  }

  #isCurrent(): (pod: Pod) => boolean {
    // In a real cluster, webhooks also make a Pod differ from its template.
    if (this.keepsPods && !this.evidence.isReal && this.isEdited)
      return (pod) => (isReady(pod) && !hasTrouble(pod)) || matchesTemplate(pod, this.spec);
    const hashOf = (o?: Stored) =>
      o?.metadata?.labels?.[
        this.kind === 'Deployment' ? 'pod-template-hash' : 'controller-revision-hash'
      ];
    let hash = this.object.status?.updateRevision;
    if (this.kind === 'Deployment') hash = hashOf(this.makers[0]);
    if (this.kind === 'DaemonSet') hash = hashOf(this.#newestFirst('ControllerRevision')[0]);
    return hash === undefined || !this.#rollsOut() ? () => true : (pod) => hashOf(pod) === hash;
  }
}

/** Returns the workloads of a Namespace. */
export function workloadSubjects(
  evidence: Evidence,
  namespace: string,
): readonly WorkloadSubject[] {
  return evidence.workloads<WorkloadObject>(namespace).map((o) => new WorkloadSubject(evidence, o));
}
