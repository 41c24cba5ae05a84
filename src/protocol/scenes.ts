// The facts of the scenes write, gates, reconcile and probe.

import type { MemberState } from './failover.ts';
import type { PodRow } from './rows.ts';

/** The way of a log entry to one member. Moments are step numbers; what did not happen has none. */
export interface EntryCopy {
  readonly sent?: number;
  readonly logged?: number;
  /** The leader has received the member's confirmation. */
  readonly confirmed?: number;
  /** The member knows that the entry is committed. */
  readonly learned?: number;
  /** Its link to the leader is slower than usual. */
  readonly isSlow: boolean;
}

/** One write on its way through etcd. Members are indexes of `members`; moments are step numbers. */
export interface Replication {
  /** The program that has sent the request. */
  readonly client: string;
  readonly method: string;
  /** The name of the object. */
  readonly name: string;
  readonly quorum: number;
  /** The members when the write was sent. */
  readonly members: readonly MemberState[];
  /** By member: whether the API server on its machine works, and a program that is connected to it. */
  readonly servers: readonly { readonly isActive: boolean; readonly client?: string }[];
  /** The member that the API server has asked. */
  readonly asked: number;
  /** The member that has logged the entry first; if none has, the one that it was meant for, or -1. */
  readonly leader: number;
  readonly copies: readonly EntryCopy[];
  readonly committed: number | undefined;
  /** The leader has lost its role before a commit, and the members then. */
  readonly deposed: { readonly at: number; readonly members: readonly MemberState[] } | undefined;
  readonly answer:
    | { readonly at: number; readonly code: number; readonly message: string }
    | undefined;
}

/** The stages of the API server, in their order. `mutating` and `validating` are webhooks. */
export const GATES = ['who', 'may', 'fill', 'mutating', 'valid', 'validating', 'limits'] as const;

export type Gate = (typeof GATES)[number];

/** A field of an object: `spec.containers[0].image`, its last name, and its value as text. */
export interface ObjectField {
  readonly path: string;
  readonly name: string;
  readonly value: string;
}

/** A field that the API server has set. `plugin` is '' for a default of the kind. */
export interface AddedField extends ObjectField {
  readonly plugin: string;
}

/** What a write asks of one resource of a ResourceQuota. */
export interface QuotaUse {
  readonly resource: string;
  readonly hard: string;
  readonly used: string;
  /** The three amounts in thousandths. */
  readonly milli: Readonly<Record<'hard' | 'used' | 'asked', number>>;
}

/** The call of a webhook, and what came of it. */
export interface WebhookVerdict {
  readonly gate: Extract<Gate, 'mutating' | 'validating'>;
  readonly name: string;
  /** The call has failed for `ignored` and `failed`, and the failure policy has decided. */
  readonly result: 'patched' | 'allowed' | 'ignored' | 'denied' | 'failed';
  /** The fields that its patch has set. */
  readonly patch: readonly ObjectField[];
  /** The end of the call's error, or the webhook's reason; or ''. */
  readonly why: string;
}

/** One request on its way through the API server. */
export interface Passage {
  /** The program that has sent it, or `Pod` with that Pod's name. */
  readonly client: string;
  readonly pod: string | undefined;
  /** As authorization names them: `create`, `pods/exec`. */
  readonly verb: string;
  readonly resource: string;
  readonly kind: string;
  readonly namespace: string;
  /** It ends with `…` if the server was to generate its end. */
  readonly name: string;
  /** The name of the object's topmost owner, or its own. */
  readonly workload: string;
  readonly user: string;
  readonly groups: readonly string[];
  readonly proof: 'certificate' | 'token' | 'impersonation' | 'none';
  /** The role that allows it, `ClusterRole view`; '' if none was needed. */
  readonly role: string;
  /** Gates that are neither passed nor refusing were not run. */
  readonly passed: readonly Gate[];
  /** `store`: no gate has refused it, and yet it has failed. */
  readonly refusedAt: Gate | 'store' | undefined;
  /** The admission plugin that has refused it, or ''. */
  readonly plugin: string;
  readonly written: readonly ObjectField[];
  /** Without the patches of webhooks. */
  readonly added: readonly AddedField[];
  readonly webhooks: readonly WebhookVerdict[];
  /** The fields that validation has refused, each with its rule. */
  readonly invalid: readonly (ObjectField & { readonly why: string })[];
  readonly quota: QuotaUse | undefined;
  /** The key that was sent to etcd, or ''. */
  readonly key: string;
  readonly code: number;
  /** The reason and message of a refusal. */
  readonly reason: string;
  readonly message: string;
  /** The message without what the scene shows elsewhere. */
  readonly why: string;
  /** The field of `written` that validation or admission has refused. */
  readonly cause: ObjectField | undefined;
}

/** A Pod of a controller at one moment. */
export type KeptPod = Pick<PodRow, 'uid' | 'name' | 'node' | 'status' | 'class'>;

/** One gap between the wanted and the actual Pods of a controller, and what the controller did. */
export interface Reconciliation {
  readonly namespace: string;
  /** The kind of the object that owns the Pods, and the field with their number. */
  readonly kind: string;
  readonly field: string;
  readonly wanted: number;
  /** The name of the topmost owner. */
  readonly workload: string;
  /** A ReplicaSet's Deployment, and what its controller did to open the gap. */
  readonly deployment:
    | { readonly replicas: number; readonly did?: 'created' | 'scaled' }
    | undefined;
  /** The numbers of Pods in the Deployment's other ReplicaSets: when the gap had opened, and when the new Pods had started. */
  readonly otherSets: Readonly<Record<'opened' | 'settled', readonly number[]>>;
  /** The Pods that counted when the gap had opened, and those whose loss opened it. */
  readonly present: readonly KeptPod[];
  readonly lost: readonly (KeptPod & {
    readonly how: 'kubectl' | 'deleted' | 'ended' | 'released';
  })[];
  /** The new Pods as they were first stored. */
  readonly created: readonly KeptPod[];
  /** One of them had run before the last was created. */
  readonly isInTurn: boolean;
  /** The uids of the Pods that the controller has deleted. */
  readonly removed: readonly string[];
  /** Why the API server has refused the controller's new Pods, or ''. */
  readonly refusal: string;
  /** The present and the created Pods when these had started, or after 30 s. */
  readonly settled: readonly KeptPod[];
}

/** A Pod's status as the API server has it. `isReady` is about the probed container. */
export interface ReportedStatus extends Pick<
  PodRow,
  'status' | 'ready' | 'containers' | 'restarts'
> {
  readonly isReady: boolean;
}

/** The Service that lists a Pod: whether the Pod gets requests, and how many others do. */
export interface Membership {
  readonly service: string;
  readonly isIn: boolean;
  readonly others: number;
}

/** Something that happened to a probed container. `attempt` counts its restarts. */
export type ProbeEvent = { readonly at: number } & (
  | {
      readonly what: 'probed';
      readonly attempt: number;
      readonly passed: boolean;
      readonly answer: string;
    }
  /** The kubelet has stopped it, and it has ended. */
  | { readonly what: 'killed' | 'started'; readonly attempt: number }
  /** The back-off in force at a kill. The kubelet applies it only if the run before has ended recently. */
  | { readonly what: 'waits'; readonly us: number }
  | { readonly what: 'reported'; readonly status: ReportedStatus }
  /** The count of the probe's Events `Unhealthy`. */
  | { readonly what: 'recorded'; readonly count: number }
  | { readonly what: 'listed'; readonly membership: Membership }
);

/** A run of failures of one probe, with what came before and after it. */
export interface Probing {
  readonly namespace: string;
  readonly pod: string;
  readonly workload: string;
  readonly node: string;
  readonly ip: string;
  readonly type: 'liveness' | 'readiness' | 'startup';
  /** `GET /`, `GET :8080/healthz`, `TCP :80`, `cat /tmp/ok`. */
  readonly action: string;
  readonly periodSeconds: number;
  readonly failureThreshold: number;
  /** The waits before the first restart, the second, and so on, µs. */
  readonly backOffs: readonly number[];
  /** Oldest first. They begin with the reported status. */
  readonly events: readonly ProbeEvent[];
  /** The index of the first failure. */
  readonly first: number;
}
