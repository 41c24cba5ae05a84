import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { selects } from '../../../engine/api/helpers/labelSelector.ts';
import type { LabelSelector } from '../../../engine/api/meta/ObjectMeta.ts';
import type { DisruptionBudget } from '../../../engine/apiserver/procedures/disruptionBudget.ts';
import type { RulingOf, StandingRule } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { isReady } from '../diagnosis/WorkloadSubject.ts';
import { CELLS_MAX } from '../rulings/amounts.ts';
import type { Snapshot } from './Snapshot.ts';

const covers = (budget: Stored, pod: Stored): boolean =>
  selects(budget.spec?.selector as LabelSelector | undefined, pod.metadata?.labels);

const counts = (pod: Stored): boolean => isReady(pod as Pod) && !pod.metadata?.deletionTimestamp;

function statusOf(budget: Stored) {
  const { desiredHealthy = 0, currentHealthy = 0 } = (budget as DisruptionBudget).status ?? {};
  return { required: desiredHealthy, ready: currentHealthy };
}

/** Returns the refusal of a Pod's eviction, if its budget has no ready Pod to spare. */
export function budgetRuling(objects: Snapshot, pod: Stored): RulingOf<'budget'> | undefined {
  const { namespace } = pod.metadata ?? {};
  const budget = objects.list('poddisruptionbudgets', namespace).find((one) => covers(one, pod));
  if (!budget) return undefined;
  const { required, ready } = statusOf(budget);
  if (ready > required) return undefined;
  const others = objects
    .list('pods', namespace)
    .filter((one) => covers(budget, one) && objectKey(one) !== objectKey(pod));
  const pods = [...others, pod].filter(counts).slice(-CELLS_MAX);
  const subject = objects.named(pod);
  return {
    rule: 'budget',
    source: objectKey(budget),
    place: subject.workload,
    subject: { ...subject, count: 1, attempt: 'evict' },
    required: { ready: required },
    found: {
      ready,
      pods: pods.map((one) => objects.named(one)),
      node: `Node/${pod.spec?.nodeName}`,
    },
    outcome: 'refused',
    action: 0,
  };
}

/** Returns the budgets of a Namespace that cover any Pod. */
export function standingBudgets(objects: Snapshot, namespace: string): StandingRule[] {
  const budgets = objects.list('poddisruptionbudgets', namespace);
  const all = budgets.length > 0 ? objects.list('pods', namespace) : [];
  return budgets.flatMap((budget) => {
    const covered = all.filter((pod) => covers(budget, pod));
    if (!covered[0]) return [];
    const ready = covered.filter(counts).slice(0, CELLS_MAX);
    return {
      rule: 'budget',
      source: objectKey(budget),
      place: objects.named(covered[0]).workload,
      ...statusOf(budget),
      pods: ready.map((pod) => objects.named(pod)),
    };
  });
}
