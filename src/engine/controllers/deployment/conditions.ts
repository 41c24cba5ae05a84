import type { DeploymentCondition, DeploymentStatus } from '../../api/apps/deployment/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';

type Conditions = readonly DeploymentCondition[];

/** Returns the condition of a type. */
export function conditionOf(
  status: DeploymentStatus | undefined,
  type: string,
): DeploymentCondition | undefined {
  return status?.conditions?.find((c) => c.type === type);
}

/** Returns a condition as of now. */
export function newCondition(
  type: string,
  status: 'True' | 'False' | 'Unknown',
  reason: string,
  { message, now }: { readonly message: string; readonly now: SimTime },
): DeploymentCondition {
  const time = rfc3339(now);
  return { type, status, lastUpdateTime: time, lastTransitionTime: time, reason, message };
}

/** Returns the conditions without one type. */
export function withoutCondition(old: Conditions, type: string): Conditions {
  return old.some((c) => c.type === type) ? old.filter((c) => c.type !== type) : old;
}

/**
 * Sets a condition, unless its status and reason are unchanged. The transition time changes only
 * with the status.
 * Models: pkg/controller/deployment/util SetDeploymentCondition
 */
export function withCondition(old: Conditions, c: DeploymentCondition): Conditions {
  const was = old.find((x) => x.type === c.type);
  if (was?.status === c.status && was?.reason === c.reason) return old;
  const kept =
    was?.status === c.status ? { ...c, lastTransitionTime: was!.lastTransitionTime! } : c;
  return [...withoutCondition(old, c.type ?? ''), kept];
}
