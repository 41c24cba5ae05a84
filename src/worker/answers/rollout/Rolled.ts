import type { DaemonSet } from '../../../engine/api/apps/daemonset/fields.ts';
import type { Deployment } from '../../../engine/api/apps/deployment/fields.ts';
import type { StatefulSet } from '../../../engine/api/apps/statefulset/fields.ts';
import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import { updateLimits } from '../../../engine/controllers/daemon/plan.ts';
import { maxSurge, maxUnavailable } from '../../../engine/controllers/deployment/replicaSets.ts';
import type { Rollout } from '../../../protocol/rollout.ts';
import type { Stored } from '../../read/ObjectSource.ts';

/** A workload that replaces its Pods when its template changes. */
export type Rolled = Stored & Pick<Deployment, 'spec'>;

/** The resources of such workloads. */
export const ROLLED: readonly string[] = ['deployments', 'statefulsets', 'daemonsets'];

/** Returns how many Pods of a StatefulSet keep their old version on purpose. */
export function partitionOf(w: Rolled): number {
  return (w as StatefulSet).spec?.updateStrategy?.rollingUpdate?.partition ?? 0;
}

/** Returns the limits that a workload gives as percentages. */
export function percentagesOf(w: Rolled): Rollout['percentages'] {
  const given = (w.spec?.strategy ?? (w as DaemonSet).spec?.updateStrategy)?.rollingUpdate;
  const [surge, unavailable] = [given?.maxSurge, given?.maxUnavailable].map((limit) =>
    typeof limit === 'string' ? limit : undefined,
  );
  return { surge, unavailable };
}

/** Returns a workload's strategy with the limits that its controller keeps. */
export function limitsOf(
  w: Rolled,
): Pick<Rollout, 'strategy' | 'wanted' | 'surge' | 'unavailable'> {
  const { wanted } = rolloutOf(w);
  const type = w.spec?.strategy?.type ?? (w as DaemonSet).spec?.updateStrategy?.type;
  if (type === 'Recreate' || type === 'OnDelete')
    return { strategy: type, wanted, surge: 0, unavailable: wanted };
  const rolling = { strategy: 'RollingUpdate', wanted } as const;
  if (w.kind === 'DaemonSet') return { ...rolling, ...updateLimits(w as DaemonSet, wanted) };
  if (w.kind === 'StatefulSet') return { ...rolling, surge: 0, unavailable: Math.min(1, wanted) };
  const d = w as Deployment;
  return { ...rolling, surge: maxSurge(d), unavailable: maxUnavailable(d) };
}
