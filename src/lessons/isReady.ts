interface Workload {
  readonly kind?: string;
  readonly metadata?: { readonly generation?: number; readonly deletionTimestamp?: unknown };
  readonly spec?: { readonly replicas?: number };
  readonly status?: Readonly<Record<string, unknown>> & {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** The counts in a status that equal the wanted number when a rollout is complete. */
const COUNTS: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['replicas', 'updatedReplicas', 'availableReplicas'],
  StatefulSet: ['replicas', 'updatedReplicas', 'readyReplicas'],
  ReplicaSet: ['replicas', 'readyReplicas'],
  DaemonSet: ['updatedNumberScheduled', 'numberReady'],
};

/**
 * Returns whether a workload has at least one Pod and all its Pods are current and ready, a Job is
 * complete, or another object has the condition Ready.
 */
export function isReady(object: object): boolean {
  const { kind = '', metadata, spec, status = {} } = object as Workload;
  if (metadata?.deletionTimestamp) return false;
  const counts = COUNTS[kind];
  if (!counts) {
    const type = kind === 'Job' ? 'Complete' : 'Ready';
    return status.conditions?.some((c) => c.type === type && c.status === 'True') ?? false;
  }
  const wanted = spec?.replicas ?? status['desiredNumberScheduled'];
  const isCurrent = status['observedGeneration'] === metadata?.generation;
  return isCurrent && !!wanted && counts.every((count) => status[count] === wanted);
}
