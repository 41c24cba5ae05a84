import { OTHER_PROXY } from '../../../../engine/network/rules/model/ServicePortInfo.ts';
import { useValue } from '../actions.ts';
import { breaksCalls, isJudged, namedCalls } from '../calls.ts';
import { listedNames } from '../listed.ts';
import type { Fault, Rule } from '../Rule.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { kubectlFor } from '../symptomOf.ts';
import { code } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { isReady } from '../WorkloadSubject.ts';

function notLocal(w: WorkloadSubject, service: ServiceSubject): Fault | undefined {
  if (service.spec.internalTrafficPolicy !== 'Local') return undefined;
  const backends = service.workloads.flatMap((one) => one.allPods);
  // A Pod that is still to be placed may come to the caller's node.
  const isSettled =
    service.workloads.every((one) => one.lacking === 0) && backends.every((p) => p.spec?.nodeName);
  if (!isSettled || !backends.some(isReady)) return undefined;
  const served = new Set(backends.map(({ spec }) => spec!.nodeName!));
  const pods = w.callers.filter(({ spec }) => spec?.nodeName && !served.has(spec.nodeName));
  if (pods.length === 0) return undefined;
  const [from, to] = [listedNames(pods.map(({ spec }) => spec!.nodeName!)), listedNames(served)];
  const field = ['spec', 'internalTrafficPolicy'];
  return {
    field,
    pods,
    says: {
      en: `**${w.name} cannot call ${service.name} from ${from.en}.** With \`internalTrafficPolicy: Local\`, a node uses only its own endpoints, and the Pods of ${service.name} run on ${to.en}.`,
      ko: `**${from.ko}의 ${w.name}[이/가] ${service.name}[을/를] 호출할 수 없습니다.** \`internalTrafficPolicy: Local\`이면 노드는 자기 노드의 엔드포인트만 쓰는데, ${service.name}의 Pod는 ${to.ko}에 있습니다.`,
    },
    counterparts: service.workloads.map(({ key, kind, field: spec }) => ({
      object: key,
      field: kind === 'DaemonSet' ? [...spec, 'nodeSelector'] : ['spec', 'replicas'],
    })),
    symptom: kubectlFor(service.key, 'get pods -o wide'),
    action: useValue(service.key, [field], 'Cluster'),
  };
}

/** A real cluster may well have the other proxy. */
function leftToOtherProxy(w: WorkloadSubject, service: ServiceSubject): Fault | undefined {
  if (service.object.metadata?.labels?.[OTHER_PROXY] === undefined || w.evidence.isReal)
    return undefined;
  const field = ['metadata', 'labels', OTHER_PROXY];
  return {
    field,
    pods: w.callers,
    says: {
      en: `**${w.name} calls ${service.name}, but no node has rules for it.** The label ${code(OTHER_PROXY)} leaves the Service to another proxy.`,
      ko: `**${w.name}[은/는] ${service.name}[을/를] 호출하지만 어느 노드에도 그 규칙이 없습니다.** ${code(OTHER_PROXY)} 레이블이 있는 Service는 다른 프록시가 맡습니다.`,
    },
    action: {
      button: { en: 'Remove the label', ko: '레이블 제거하기' },
      remedy: { do: 'edit', object: service.key, edits: [{ op: 'remove', path: field }] },
    },
  };
}

/** A Service has endpoints, but one of its own settings keeps a caller's node from using them. */
export const serviceDropsCall: Rule<'workload'> = {
  id: 'service-drops-call',
  of: 'workload',
  find: (w) =>
    namedCalls(w).flatMap(({ named, service, observed }) => {
      if (!service.isProxied || !(isJudged(w, named) || observed.length > 0)) return [];
      const fault = leftToOtherProxy(w, service) ?? notLocal(w, service);
      if (!fault) return [];
      const breaks = breaksCalls(w, observed.length > 0);
      return { ...fault, object: service.key, at: w.key, other: service.key, ...breaks };
    }),
};
