import { equalJson } from '../go/json/jsonValue.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { byName, readyConditions } from './status/conditionsOf.ts';

/** Whether a Pod changed in more than its status. */
export function podDiffersBeyondStatus(old: Pod, now: Pod): boolean {
  const [a, b] = [old.metadata ?? {}, now.metadata ?? {}];
  return (
    a.deletionTimestamp !== b.deletionTimestamp ||
    a.deletionGracePeriodSeconds !== b.deletionGracePeriodSeconds ||
    !equalJson(old.spec, now.spec) ||
    !equalJson(a.labels, b.labels) ||
    !equalJson(a.annotations, b.annotations)
  );
}

/** Whether the condition Ready does not follow the readiness gates. Models: NeedToReconcilePodReadiness */
export function readinessLags(pod: Pod): boolean {
  if (!pod.spec?.readinessGates?.length) return false;
  const { conditions, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const stored = conditions?.find((c) => c.type === 'Ready');
  if (!stored) return false;
  const all = [...initContainerStatuses, ...containerStatuses];
  const [ready] = readyConditions(pod, byName(all), pod.status?.phase ?? '');
  return stored.status !== ready!.status || stored.message !== ready!.message;
}
