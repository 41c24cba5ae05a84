import type { EndpointSlice } from '../../../../engine/api/discovery/endpointslice/fields.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { setField } from '../actions.ts';
import { breaksCalls, isJudged, namedCalls } from '../calls.ts';
import type { Fault, Rule } from '../Rule.ts';
import { DNS_SERVICE, ServiceSubject } from '../ServiceSubject.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** Returns whether a workload has 0 replicas. */
export const isScaledDown = ({ object }: WorkloadSubject): boolean =>
  (object.spec as { readonly replicas?: number } | undefined)?.replicas === 0;

/** Endpoints outlast the replicas for as long as no controller can remove them. */
const hasReadyEndpoint = ({ evidence, object }: ServiceSubject): boolean =>
  evidence
    .ownedBy<EndpointSlice>(object, 'EndpointSlice')
    .some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));

/** Returns the first workload of a Service without a ready endpoint, if all have 0 replicas. */
export function stoppedBehind(service: ServiceSubject): WorkloadSubject | undefined {
  const { workloads } = service;
  return workloads.every(isScaledDown) && !hasReadyEndpoint(service) ? workloads[0] : undefined;
}

/** Returns the field and the button for a workload without replicas. */
export function atReplicas({ key }: WorkloadSubject) {
  const field = ['spec', 'replicas'];
  const button = { en: 'Set replicas to 1', ko: 'replicas 1로 바꾸기' };
  return { object: key, field, action: setField(button, key, field, 1) };
}

/** Says that a workload has 0 replicas. */
export function hasNoReplicas({ kind, name }: WorkloadSubject): Worded {
  return {
    en: `The ${kind} ${name} has 0 replicas.`,
    ko: `${kind} ${name}의 레플리카가 0개입니다.`,
  };
}

function ofCaller(w: WorkloadSubject): readonly Fault[] {
  return namedCalls(w).flatMap(({ named, service, observed }) => {
    const callee = isJudged(w, named) && !isScaledDown(w) && stoppedBehind(service);
    if (!callee) return [];
    return {
      ...atReplicas(callee),
      at: service.key,
      other: w.key,
      pods: w.pods,
      says: {
        en: `**${w.name} calls ${service.name},** but the ${callee.kind} ${callee.name} has 0 replicas.`,
        ko: `**${w.name}[은/는] ${service.name}[을/를] 호출하지만** ${callee.kind} ${callee.name}의 레플리카가 0개입니다.`,
      },
      ...breaksCalls(w, observed.length > 0),
    };
  });
}

/** Pods call kube-dns without naming it. Those of a real cluster may use another name server. */
function ofClusterDns(service: ServiceSubject): readonly Fault[] {
  const server = service.key === DNS_SERVICE && !service.evidence.isReal && stoppedBehind(service);
  if (!server) return [];
  const says = {
    en: `**Pods cannot resolve DNS names:** the ${server.kind} ${server.name} has 0 replicas.`,
    ko: `**Pod가 이름을 조회할 수 없습니다.** ${server.kind} ${server.name}의 레플리카가 0개입니다.`,
  };
  return [{ ...atReplicas(server), says }];
}

/** A called Service has only workloads without replicas. Other causes of missing endpoints have their own rules. */
export const serviceNoEndpoints: Rule<'workload' | 'service'> = {
  id: 'service-no-endpoints',
  of: ['workload', 'service'],
  find: (subject) =>
    subject instanceof ServiceSubject ? ofClusterDns(subject) : ofCaller(subject),
};
