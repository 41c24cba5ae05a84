import type { RulesInForce, RulesQuestion } from '../../../protocol/effects.ts';
import { isSystemNamespace } from '../../../protocol/isSystemNamespace.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Run } from '../../run/Run.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from '../diagnosis/Diagnosis.ts';
import { workloadSubjects } from '../diagnosis/WorkloadSubject.ts';
import { blockingRulings } from './blocking.ts';
import { budgetRuling, standingBudgets } from './budgets.ts';
import { standingReleases } from './helmReleases.ts';
import { standingRanges } from './limitRanges.ts';
import { standingLevel } from './podSecurity.ts';
import { standingQuotas } from './quotas.ts';
import { Snapshot } from './Snapshot.ts';

const READERS = [standingQuotas, standingRanges, standingLevel, standingBudgets, standingReleases];

/** Bounds the work for a Namespace of a large cluster. */
const WORKLOADS_MAX = 500;

/** Handles `rulesInForce`. A large cluster has no refusals until it was first asked for its problems. */
export function rulesInForce(
  { cluster }: Pick<Run, 'cluster'>,
  question: RulesQuestion,
): RulesInForce {
  const source = sourceOf(cluster);
  const objects = new Snapshot(cluster);
  const namespaces =
    question.namespaces ??
    (source.isLarge ? [] : source.names('namespaces', '', (name) => !isSystemNamespace(name)));
  const standing = namespaces.flatMap((name) => READERS.flatMap((read) => read(objects, name)));
  const diagnosis = namespaces.length > 0 ? Diagnosis.ifCheap(source) : undefined;
  if (!diagnosis) return { standing, blocking: [] };
  const { findings, evidence } = diagnosis.withEvidence();
  const workloads = namespaces.flatMap((name) =>
    workloadSubjects(evidence, name).slice(0, WORKLOADS_MAX),
  );
  const evictions = findings
    .filter(
      ({ id, at }) => id === 'budget-blocks-drain' && namespaces.includes(parseKey(at).namespace),
    )
    .flatMap(({ pods: [key = ''] }) => objects.present.get(key) ?? [])
    .flatMap((pod) => budgetRuling(objects, pod) ?? []);
  return { standing, blocking: [...blockingRulings(objects, workloads), ...evictions] };
}
