import { selects } from '../../../../engine/api/helpers/labelSelector.ts';
import type { PodDisruptionBudget } from '../../../../engine/api/policy/poddisruptionbudget/fields.ts';
import { asksForScale } from '../../../../engine/controllers/disruption/budget.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import type { Fault, Rule, Subjects } from '../Rule.ts';
import { selectedWorkloads } from '../selectedWorkloads.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { code } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf } from '../WorkloadSubject.ts';

type Budget = Subjects['budget'];

/** The kinds that have no replicas, from which the controller would count the expected Pods. */
const UNSCALED = new Set(['Pod', 'DaemonSet', 'Job', 'CronJob']);

function overlap({ evidence, namespace, name, key }: Budget, w: WorkloadSubject): Fault | [] {
  const other = evidence
    .list<PodDisruptionBudget>('PodDisruptionBudget', namespace)
    .find(({ metadata, spec }) => metadata?.name !== name && selects(spec?.selector, w.labels));
  if (!other || w.kind === 'DaemonSet' || w.pods.length === 0) return [];
  const [field, second] = [['spec', 'selector'], other.metadata?.name];
  return {
    field,
    at: w.key,
    says: {
      en: `**The Pods of ${w.name} cannot be evicted, so a drain would fail.** The disruption budgets ${name} and ${second} both select them, and a Pod may have only one.`,
      ko: `**${w.name}의 Pod를 축출할 수 없어 드레인이 실패합니다.** PodDisruptionBudget ${name}[과/와] ${second}[이/가] 모두 이 Pod를 선택하는데, Pod 하나에는 하나만 적용할 수 있습니다.`,
    },
    symptom: kubectlFor(key, 'get poddisruptionbudgets'),
    counterparts: [{ object: objectKey(other), field }],
    identity: [key, objectKey(other)].sort().join(),
    breaks: [],
  };
}

function uncounted({ object, name, key }: Budget, w: WorkloadSubject): Fault | [] {
  if (!UNSCALED.has(w.kind) || !asksForScale(object)) return [];
  // The controller's count also fails for Pods that have finished.
  if (w.allPods.length === 0 || object.status?.disruptionsAllowed !== 0) return [];
  const isFailed = conditionOf(object, 'DisruptionAllowed', 'False')?.reason === 'SyncFailed';
  if (!isFailed && object.status.expectedPods) return [];
  const setting = object.spec?.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable';
  return {
    field: ['spec', setting],
    at: w.key,
    says: {
      en: `**The disruption budget ${name} never allows an eviction.** Its ${code(setting)} needs a number of replicas, which the ${w.kind} ${w.name} does not have. Leave its Pods out of the selector, or set \`minAvailable\` to a whole number.`,
      ko: `**PodDisruptionBudget ${name}[은/는] 축출을 전혀 허용하지 않습니다.** 이 ${code(setting)} 값에는 레플리카 수가 필요한데 ${w.kind} ${w.name}에는 없습니다. 그 Pod를 셀렉터에서 제외하거나 \`minAvailable\`에 정수를 지정하세요.`,
    },
    counterparts: [{ object: key, field: ['spec', 'selector'] }],
    symptom: kubectlFor(key, `describe ${kubectlName(key)}`),
    breaks: [],
  };
}

/** A budget refuses every eviction, whatever the health of its Pods. */
export const budgetCannotWork: Rule<'budget'> = {
  id: 'budget-cannot-work',
  of: 'budget',
  tone: 'amber',
  find: (budget) =>
    selectedWorkloads(budget.evidence, budget.namespace, budget.object.spec?.selector).flatMap(
      (w) => [overlap(budget, w), uncounted(budget, w)].flat(),
    ),
};
