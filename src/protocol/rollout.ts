import type { PodRow } from './rows.ts';

/** The Pods of a workload after a change. Terminating Pods do not count. */
export interface RolloutColumn {
  /** The revision of etcd that changed the counts. */
  readonly revision: number;
  /** Old Pods that are ready, and the other old ones. */
  readonly old: number;
  readonly unready: number;
  /** New Pods that are ready, and the other new ones. */
  readonly updated: number;
  readonly starting: number;
  /** What happened to which Pod; absent in the first column. */
  readonly change?: {
    readonly what: 'created' | 'ready' | 'unready' | 'removed';
    readonly pod: string;
    readonly isNew: boolean;
  };
}

export type RolloutPod = Pick<PodRow, 'name' | 'status' | 'class'>;

/** The Service in front of a workload. */
export interface RolloutService {
  readonly name: string;
  /** The names of the Pods that its EndpointSlices list as ready. */
  readonly endpoints: readonly string[];
}

/** A ReplicaSet or a ControllerRevision with its replicas at the start and now. */
export interface RolloutSet {
  readonly key: string;
  readonly version: string;
  /** Its image, if that is what the rollout changes. */
  readonly image: string | undefined;
  readonly isNew: boolean;
  readonly from: number;
  readonly to: number;
  /** Its Pods now, including those that are terminating. */
  readonly pods: readonly RolloutPod[];
}

/** The replacement of the Pods of a Deployment, StatefulSet or DaemonSet. */
export interface Rollout {
  readonly key: string;
  /** The revision of etcd that changed the template; 0 if it has left the history. */
  readonly began: number;
  readonly strategy: 'RollingUpdate' | 'Recreate' | 'OnDelete';
  /** Versions as the Pods are tagged. A workload at rest has no `from`. */
  readonly from: readonly string[];
  readonly to: string;
  /** The number that `kubectl rollout history` prints; 0 before the controller has given one. */
  readonly revision: number;
  /** The changed image and the index of its container; undefined if only other fields changed. */
  readonly image: { readonly name: string; readonly container: number } | undefined;
  readonly wanted: number;
  /** maxSurge and maxUnavailable as numbers of Pods. */
  readonly surge: number;
  readonly unavailable: number;
  /** The same limits as the spec has them, if they are percentages. */
  readonly percentages: Readonly<Record<'surge' | 'unavailable', string | undefined>>;
  readonly minReadySeconds: number;
  /** The Pods that a StatefulSet's partition keeps at their old version. */
  readonly kept: number;
  /** The Pods that count now. The last column can be older, because scaling after the end adds none. */
  readonly now: { readonly pods: number; readonly available: number };
  /** The template is that of an earlier revision. */
  readonly isRollback: boolean;
  readonly service: RolloutService | undefined;
  readonly paused: boolean;
  /** When the last new Pod turned ready, µs; 0 while the rollout lasts. */
  readonly endedAt: number;
  /** One for each change of the counts, oldest first. */
  readonly columns: readonly RolloutColumn[];
  readonly sets: readonly RolloutSet[];
}
