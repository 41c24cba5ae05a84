import type { Service } from '../../../engine/api/core/service/fields.ts';
import { isMistyped } from '../../../engine/api/helpers/isSlip.ts';
import { selectsPod } from '../../read/podSelector.ts';
import type { ServiceSubject } from './ServiceSubject.ts';
import { only } from './similarName.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';
import { workloadSubjects } from './WorkloadSubject.ts';

/** Returns whether no Service selects a workload. */
function isFree({ evidence, namespace, labels }: WorkloadSubject): boolean {
  return !evidence
    .list<Service>('Service', namespace)
    .some((s) => selectsPod(s, { metadata: { labels } }));
}

/** Returns whether a selector would match but for typing errors, or but for one of its labels. */
function nearlySelects({ selector }: ServiceSubject, { labels }: WorkloadSubject): boolean {
  const wrong = Object.entries(selector).filter(([key, value]) => labels[key] !== value);
  const isTypo = ([key, value]: readonly [string, string]): boolean =>
    Object.entries(labels).some(([k, v]) => isMistyped(key, k) && isMistyped(value, v));
  return wrong.every(isTypo) || (wrong.length === 1 && Object.keys(selector).length > 1);
}

function selectable({ evidence, namespace }: ServiceSubject): readonly WorkloadSubject[] {
  return workloadSubjects(evidence, namespace).filter(
    (w) => !w.isJob && !w.isByHand && Object.keys(w.labels).length > 0,
  );
}

/** Returns the workloads beside a Service that have none. */
export function freeWorkloads(service: ServiceSubject): readonly WorkloadSubject[] {
  return selectable(service).filter(isFree);
}

/** Returns the workload that a Service which selects nothing is probably meant for. */
export function intendedWorkload(service: ServiceSubject): WorkloadSubject | undefined {
  const namesake = service.namesake();
  if (namesake && Object.keys(namesake.labels).length > 0) return namesake;
  const all = selectable(service);
  const near = only(all.filter((w) => nearlySelects(service, w) && isFree(w)));
  return near ?? (all.length === 1 && isFree(all[0]!) ? all[0] : undefined);
}

/** Returns a workload of another Namespace that a Service's selector matches. */
export function selectedElsewhere(service: ServiceSubject): WorkloadSubject | undefined {
  if (['Pod', 'Namespace'].some((kind) => service.evidence.hides(kind))) return undefined;
  const namespaces = service.evidence.list('Namespace').map((n) => n.metadata?.name ?? '');
  const found = namespaces.flatMap((namespace) => service.selectedIn(namespace));
  return found.find(isFree) ?? found[0];
}
