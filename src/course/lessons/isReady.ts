import { isRolloutComplete, rolloutOf } from '../../engine/api/helpers/rollout.ts';

interface Checked {
  readonly kind?: string;
  readonly metadata?: { readonly deletionTimestamp?: unknown };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** Kinds whose readiness is that of their Pods. */
export const WORKLOADS = new Set(['Deployment', 'StatefulSet', 'ReplicaSet', 'DaemonSet']);

/**
 * Returns whether a workload has at least one Pod and all its Pods are current and ready, a Job is
 * complete, or another object has the condition Ready.
 */
export function isReady(object: object): boolean {
  const { kind = '', metadata, status } = object as Checked;
  if (metadata?.deletionTimestamp) return false;
  if (!WORKLOADS.has(kind)) {
    const type = kind === 'Job' ? 'Complete' : 'Ready';
    return status?.conditions?.some((c) => c.type === type && c.status === 'True') ?? false;
  }
  const rollout = rolloutOf(object);
  return (
    rollout.wanted > 0 && isRolloutComplete(rollout, kind === 'Deployment' ? 'available' : 'ready')
  );
}
