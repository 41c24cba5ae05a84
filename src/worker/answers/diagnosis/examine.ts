import type { Gateway, HTTPRoute } from '../../../engine/api/gateway/fields.ts';
import { isProven } from './isProven.ts';
import { isWorkload } from '../../../engine/api/helpers/podTemplate.ts';
import type { Ingress } from '../../../engine/api/networking/ingress/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';
import { withOperators } from './awaitedOperator.ts';
import type { Moment } from './Evidence.ts';
import { Evidence } from './Evidence.ts';
import { findingOf } from './findingOf.ts';
import { GatewaySubject, RouteSubject } from './GatewaySubject.ts';
import { IngressSubject } from './IngressSubject.ts';
import { isHeld } from './ObjectIndex.ts';
import type { Fault, Rule, Subjects } from './Rule.ts';
import { RULES } from './rules.ts';
import { ServiceSubject } from './ServiceSubject.ts';
import { withLossCaveat } from './storage/lossCaveat.ts';
import { Subject } from './Subject.ts';
import { WorkloadSubject } from './WorkloadSubject.ts';
import { symptomOf } from './symptomOf.ts';

/** A finding before it is compared with the others. */
export interface Candidate extends Required<Pick<Fault, 'identity' | 'dependsOn' | 'breaks'>> {
  readonly finding: Finding;
  /** The index of its rule. */
  readonly rank: number;
}

/** The result of all rules for one object, and what it depends on. */
export interface Examination extends Pick<Evidence, 'reads' | 'from' | 'until'> {
  readonly candidates: readonly Candidate[];
  readonly next: readonly string[];
}

const SUBJECTS: ReadonlyMap<string | undefined, keyof Subjects> = new Map([
  ['Ingress', 'ingress'],
  ['Gateway', 'gateway'],
  ['HTTPRoute', 'route'],
  ['Service', 'service'],
  ['PersistentVolumeClaim', 'claim'],
  ['HorizontalPodAutoscaler', 'autoscaler'],
  ['PodDisruptionBudget', 'budget'],
  ['PersistentVolume', 'volume'],
  ['APIService', 'apiService'],
  ['CustomResourceDefinition', 'definition'],
  ['Node', 'node'],
  ['Namespace', 'namespace'],
  ['MutatingWebhookConfiguration', 'webhooks'],
  ['ValidatingWebhookConfiguration', 'webhooks'],
]);

/** Returns as what rules examine an object; undefined if none does. */
export function subjectKind(o: Stored | undefined): keyof Subjects | undefined {
  if (!o) return undefined;
  if (o.metadata?.deletionTimestamp !== undefined) return isHeld(o) ? 'held' : undefined;
  // The ports of a Gateway's Service follow its listeners, which have rules of their own.
  if (o.kind === 'Service' && gatewayBehind(o)) return undefined;
  return isWorkload(o) ? 'workload' : SUBJECTS.get(o.kind);
}

function subjectOf(evidence: Evidence, o: Stored, of: keyof Subjects): Subject {
  if (of === 'workload') return new WorkloadSubject(evidence, o);
  if (of === 'service') return new ServiceSubject(evidence, o as Service);
  if (of === 'gateway') return new GatewaySubject(evidence, o as Gateway);
  if (of === 'route') return new RouteSubject(evidence, o as HTTPRoute);
  return of === 'ingress' ? new IngressSubject(evidence, o as Ingress) : new Subject(evidence, o);
}

function candidateOf(
  fault: Fault,
  rank: number,
  subject: string,
  evidence: Evidence,
): Candidate | [] {
  const { id, tone } = RULES[rank]!;
  const { object = subject, at = subject, field } = fault;
  const { identity = `${object} ${field.join('.')}`, dependsOn = [], breaks = [at] } = fault;
  const finding = findingOf(id, { ...fault, object, at }, tone);
  const symptom = fault.symptom ?? symptomOf(finding, evidence.get(at));
  const blamed = withOperators(evidence, { ...finding, symptom });
  if (!blamed) return [];
  return {
    finding: blamed,
    rank,
    identity: `${id} ${identity}`,
    dependsOn,
    breaks,
  };
}

/** Applies the rules to one object. In a Namespace that is being deleted, only a finalizer can be wrong. */
export function examine(moment: Moment, key: string): Examination {
  const evidence = new Evidence(moment);
  const object = evidence.get(key);
  const namespace = evidence.get(`Namespace/${object?.metadata?.namespace}`);
  const kind = subjectKind(object);
  const of = namespace?.metadata?.deletionTimestamp && kind !== 'held' ? undefined : kind;
  const subject = of && subjectOf(evidence, object!, of);
  const faultsOf = (rule: Rule<keyof Subjects>): readonly Fault[] => {
    const faults = rule.find(subject as Subjects[keyof Subjects]);
    if (faults.length === 0 || evidence.unseen.size === 0) return faults;
    // The rules share what a subject has read. Alone, this one shows what it has missed itself.
    const own = new Evidence(moment);
    rule.find(subjectOf(own, object!, of!) as Subjects[keyof Subjects]);
    return isProven(rule.id, own.unseen) ? faults : [];
  };
  const candidates = RULES.flatMap((rule: Rule<keyof Subjects>, rank) =>
    of && (rule.of === of || (typeof rule.of !== 'string' && rule.of.includes(of)))
      ? faultsOf(rule).flatMap((fault) =>
          candidateOf(withLossCaveat(evidence, fault), rank, key, evidence),
        )
      : [],
  );
  const next = subject?.next() ?? [];
  return { candidates, next, reads: evidence.reads, from: evidence.from, until: evidence.until };
}
