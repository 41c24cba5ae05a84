import type { KubeadmAction } from '../engine/api/KubeadmCall.ts';
import type { LabelSelector } from '../engine/api/meta/ObjectMeta.ts';

/** A component of a machine as the picture shows it. */
export interface ComponentRow {
  /** `cp-1/etcd` */
  readonly id: string;
  readonly machine: string;
  readonly binary: string;
  readonly state: 'leader' | 'standby' | 'follower' | 'candidate' | 'running' | 'down';
  /** Secondary text: term, commit index, number of watches. */
  readonly detail: string;
  /** The API server only: the newest resource version, and the number of open watches. */
  readonly serves?: { readonly revision: number; readonly watches: number };
  /** etcd only. */
  readonly raft?: RaftRow;
  /** kube-proxy in the ipvs mode only: how it chooses endpoints. */
  readonly scheduler?: string;
  readonly symptom?: Symptom | undefined;
  /** The tag of its image, `v1.35.7`: for the API server, the scheduler and the controller manager. */
  readonly version?: string | undefined;
}

/** How a program fails. `from` and `until` are the wait before its next start, µs; 0 for none. */
export interface Symptom {
  readonly kind: 'crashing' | 'notStarted' | 'crippled' | 'noRuntime';
  readonly from: number;
  readonly until: number;
}

/** A member of etcd. */
export interface RaftRow {
  readonly term: number;
  readonly commit: number;
  readonly applied: number;
  readonly revision: number;
  /** `outside`: the process is no member of the cluster, or no longer one. */
  readonly standing: 'voter' | 'learner' | 'outside';
  /** A partition keeps it from being part of a majority. */
  readonly cutOff: boolean;
  /** The cluster's voters, started or not, and how many make a majority. */
  readonly members: number;
  readonly quorum: number;
}

/** What the controllers will do to a node at `until`, µs: mark it NotReady, or evict `count` of its Pods. */
export type NodeWait = { readonly until: number } & (
  | { readonly what: 'notReady' }
  | { readonly what: 'eviction'; readonly count: number }
);

/** A machine. */
export interface NodeRow {
  readonly name: string;
  readonly controlPlane: boolean;
  /** Is false until it has joined and has a Node, and after `kubeadm reset`. */
  readonly joined: boolean;
  /** It has the packages, and nothing that kubeadm writes. */
  readonly prepared?: boolean;
  /** The kubelet's version as its Node reports it, `v1.35.7`; '' without a Node. */
  readonly version: string;
  /** The last run of kubeadm that changed it, with the phases that have begun, the present one last. */
  readonly kubeadm?:
    | {
        readonly action: KubeadmAction;
        readonly phases: readonly string[];
        readonly state: 'running' | 'done' | 'failed';
      }
    | undefined;
  readonly ip: string;
  readonly podCIDR: string;
  /** The Node's Ready condition; Absent: the API has no such Node. */
  readonly status: 'Ready' | 'NotReady' | 'Unknown' | 'Absent';
  readonly schedulable: boolean;
  /** The machine runs. */
  readonly powered: boolean;
  /** Value of `topology.kubernetes.io/zone`, or ''. */
  readonly zone: string;
  /** The labels that Kubernetes and cloud providers do not set themselves, as sorted `key=value`. */
  readonly labels: readonly string[];
  /** Taints as `key=value:effect`. */
  readonly taints: readonly string[];
  /** Allocatable: thousandths of a CPU, and bytes. */
  readonly milliCPU: number;
  readonly memory: number;
  /** A real cluster: when its kubelet last renewed its Lease, µs. */
  readonly reportedAt?: number | undefined;
  /** A real cluster: Nodes may not be read, so only its name is known, from its Pods. */
  readonly isUnseen?: boolean;
  /** Pressure conditions, such as `MemoryPressure`. */
  readonly pressure: readonly string[];
  readonly wait?: NodeWait | undefined;
}

/** Class of a Pod's state, by which it is drawn. */
export type PodClass =
  | 'waiting'
  | 'progress'
  | 'good'
  | 'finished'
  | 'failed'
  | 'leaving'
  | 'unknown';

/** A timed wait of a Pod, in µs of virtual time. */
export interface PodWait {
  /** A pull that runs; the back-off before a restart or the next pull; the grace period left. */
  readonly what: 'pull' | 'restart' | 'retry' | 'grace';
  readonly from: number;
  readonly until: number;
  /** The image being pulled, and its size (0 if unknown). */
  readonly image: string;
  readonly bytes: number;
}

/** A Pod. `status` is kubectl's STATUS column. */
export interface PodRow {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly node: string;
  readonly status: string;
  readonly class: PodClass;
  readonly ready: number;
  readonly containers: number;
  readonly restarts: number;
  readonly ip: string;
  /** uid of the object that controls it, or ''. */
  readonly owner: string;
  /** The name of its workload, such as a Deployment; its own name if it has none. */
  readonly workload: string;
  /** Requests: thousandths of a CPU, and bytes. */
  readonly milliCPU: number;
  readonly memory: number;
  /** Its phase is Succeeded or Failed, so its requests no longer count. */
  readonly hasEnded?: true;
  /** The names of the PersistentVolumeClaims that it uses; absent without any. */
  readonly claims?: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly wait: PodWait | null;
  /** Secondary text beside the status: what keeps it Pending, an exit code, a limit; or ''. */
  readonly note: string;
}

/** Whether a Job still runs Pods, and how many of its Pods have failed. */
export interface JobProgress {
  readonly state: 'running' | 'suspended' | 'complete' | 'failed';
  readonly failed: number;
}

/** A PersistentVolume that only one node can use. */
export interface LocalDisk {
  readonly node: string;
  readonly bytes: number;
  readonly phase: string;
  /** Absent unless it is bound. */
  readonly claim?: { readonly namespace: string; readonly name: string };
}

/** An object of any other kind. Counts are 0 where a kind has none. */
export interface ObjectRow {
  readonly uid: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** uid of the object that controls it, or ''. */
  readonly owner: string;
  /** Desired, current and ready counts of replicas, completions, nodes or endpoints. */
  readonly wanted: number;
  readonly current: number;
  readonly ready: number;
  /** Pods of an earlier template; absent without any. */
  readonly old?: number;
  /** Names the template of a ReplicaSet, or the newest of a workload, as its Pods' owner or label does. */
  readonly revision?: string;
  /** A Deployment's Pods of the newest template. */
  readonly updated?: number;
  /** Secondary text that needs no translation: a Service's type and address, a schedule. */
  readonly detail: string;
  /** A Service's cluster IP, `None`, or external name. */
  readonly address?: string | undefined;
  readonly job?: JobProgress;
  /** A Service's selector; null for other kinds and without one. */
  readonly selector: Readonly<Record<string, string>> | null;
  /** A PodDisruptionBudget's selector. */
  readonly podSelector?: LabelSelector;
  readonly disk?: LocalDisk;
}

/** An event of the cluster (kind Event). */
export interface KubeEventRow {
  readonly key: string;
  /** `Pod/default/web` */
  readonly about: string;
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly count: number;
  readonly last: string;
  /** The container, if the Event is about one. */
  readonly container?: string;
  /** Component that reports it. */
  readonly source: string;
}

/** A message that travelled over a Link, or a piece of work. */
export interface TraceRowView {
  /** Running number, one higher for each row; the same again in a replay. */
  readonly n: number;
  /** The queue entry's sequence number, which causes refer to. Work has its entry's id. */
  readonly id: number;
  /** µs; when it left and arrived. Equal for work. */
  readonly at: number;
  readonly until: number;
  readonly cause: number;
  /** The user command that originally caused it, or 0 for background activity. */
  readonly root: number;
  readonly kind: 'request' | 'response' | 'watch' | 'raft' | 'lease' | 'packet' | 'work' | 'lost';
  readonly verb: string;
  readonly object: string;
  readonly num: number;
  /** Payload summary in Kubernetes terms: a node, an event's reason, a status; or ''. */
  readonly note: string;
  /** `cp-1/etcd`; `worker-1/Pod web` for a client of the API or a webhook. */
  readonly from: string;
  readonly to: string;
}

/** A branch of the history, from the point where it left its parent. */
export interface BranchRow {
  readonly id: number;
  /** -1 for the first. */
  readonly parent: number;
  /** Virtual time at which it left its parent, and up to which it was run, µs. */
  readonly from: number;
  readonly until: number;
  readonly commands: number;
}

/** The time range and branches available for seeking. */
export interface PastRow {
  readonly branch: number;
  /** Virtual times, µs: the beginning, and how far this branch was run. */
  readonly from: number;
  readonly until: number;
  /** The clock is before `until`: playing replays the history, a command starts a branch. */
  readonly inPast: boolean;
  /** Spans in µs with few keyframes, where seeking takes longer. */
  readonly thin: readonly { readonly from: number; readonly until: number }[];
  /** The present branch and up to five others, oldest first. */
  readonly branches: readonly BranchRow[];
}

/** Keys of removed rows. */
export interface Gone {
  readonly components?: readonly string[];
  readonly nodes?: readonly string[];
  /** uids */
  readonly pods?: readonly string[];
  /** uids */
  readonly objects?: readonly string[];
  readonly events?: readonly string[];
}
