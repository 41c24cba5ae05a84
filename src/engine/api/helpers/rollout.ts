/** The fields that count a workload's Pods. */
interface Workload {
  readonly kind?: string;
  readonly metadata?: { readonly generation?: number };
  readonly spec?: { readonly replicas?: number };
  readonly status?: Readonly<Record<string, number | undefined>>;
}

/** The Pods of a workload, under the same names for every kind. */
export interface Rollout {
  /** Whether the controller has seen the newest spec. Otherwise the counts are out of date. */
  readonly isObserved: boolean;
  readonly wanted: number;
  /** Old and new Pods together. */
  readonly total: number;
  readonly updated: number;
  readonly ready: number;
  readonly available: number;
}

/** Kinds that never replace a Pod, so that every Pod counts as updated. */
const WITHOUT_REVISIONS = new Set<string | undefined>(['ReplicaSet', 'ReplicationController']);

/** Reads a Deployment, StatefulSet, DaemonSet, ReplicaSet or ReplicationController. */
export function rolloutOf(workload: object): Rollout {
  const { kind, metadata, spec, status } = workload as Workload;
  const count = (field: string): number => status?.[field] ?? 0;
  const isObserved = count('observedGeneration') >= (metadata?.generation ?? 0);
  if (kind === 'DaemonSet') {
    // Its status counts nodes, so a node with an old and a new Pod counts once.
    return {
      isObserved,
      wanted: count('desiredNumberScheduled'),
      total: count('currentNumberScheduled'),
      updated: count('updatedNumberScheduled'),
      ready: count('numberReady'),
      available: count('numberAvailable'),
    };
  }
  return {
    isObserved,
    wanted: spec?.replicas ?? 0,
    total: count('replicas'),
    updated: count(WITHOUT_REVISIONS.has(kind) ? 'replicas' : 'updatedReplicas'),
    ready: count('readyReplicas'),
    available: count('availableReplicas'),
  };
}

/**
 * Whether all wanted Pods are updated and available (or only ready), and no others remain.
 * Models: pkg/controller/deployment/util DeploymentComplete
 */
export function isRolloutComplete(r: Rollout, pods: 'available' | 'ready' = 'available'): boolean {
  return r.isObserved && r.total === r.wanted && r.updated === r.wanted && r[pods] === r.wanted;
}
