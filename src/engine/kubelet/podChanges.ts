import { equalJson } from '../../go/json/jsonValue.ts';
import type { Pod } from '../api/core/pod/fields.ts';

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

/** Whether a condition that a readiness gate waits for has changed. */
export function gatesChanged(old: Pod, now: Pod): boolean {
  return (now.spec?.readinessGates ?? []).some(({ conditionType: type }) => {
    const of = (p: Pod): unknown => p.status?.conditions?.find((c) => c.type === type)?.status;
    return of(old) !== of(now);
  });
}
