import { ignoredSettings } from '../../../../engine/api/networking/ingress/nginxAnnotations.ts';
import { usesClusterDns } from '../../../../engine/runtime/netFiles.ts';
import { useValue } from '../actions.ts';
import { breaksCalls, isJudged, namedCalls, placeOf } from '../calls.ts';
import { IngressSubject } from '../IngressSubject.ts';
import { followRequest, serverFaults } from '../requests/followRequest.ts';

import { forwardsOf } from '../requests/forwards.ts';
import { isRefusing } from '../requests/isRefusing.ts';
import { requestSentence } from '../requests/requestSentence.ts';
import { endpointsOf, serverAt } from '../requests/tryPage.ts';
import type { Fault, Rule } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { declaredInstead, ONE_IS_WRONG, targetPorts } from '../targetPorts.ts';
import { code, followedBy } from '../wording.ts';
import { WorkloadSubject } from '../WorkloadSubject.ts';
import { atReplicas, hasNoReplicas, stoppedBehind } from './serviceNoEndpoints.ts';
import { isMistyped } from '../../../../engine/api/helpers/isSlip.ts';
import { labelTexts } from '../../../read/Workload.ts';
import { podTexts } from '../../../../engine/runtime/calls/podTexts.ts';

const HEADLESS = {
  en: 'A headless Service does not translate ports.',
  ko: '헤드리스 Service는 포트를 바꿔 주지 않습니다.',
};

/** A Service has the name of a workload, but neither a selector nor endpoints of its own. */
function noSelector(service: ServiceSubject): readonly Fault[] {
  const { evidence, spec, name, namespace, key } = service;
  if (
    spec.type === 'ExternalName' ||
    Object.keys(service.selector).length > 0 ||
    !service.namesake()
  )
    return [];
  if (
    evidence
      .list('EndpointSlice', namespace)
      .some(({ metadata }) => metadata?.labels?.['kubernetes.io/service-name'] === name)
  )
    return [];
  const place = { object: key, field: ['spec', 'selector'] };
  const hint = { en: 'It has no `selector`.', ko: '`selector`가 없습니다.' };
  return [
    {
      ...place,
      says: followedBy(requestSentence({ is: 'noBackend', service: key, ...place }), hint),
    },
  ];
}

function noReplicas(service: ServiceSubject): readonly Fault[] {
  const w = stoppedBehind(service);
  if (!w) return [];
  const says = followedBy(
    requestSentence({ is: 'noBackend', service: service.key, ...atReplicas(w) }),
    hasNoReplicas(w),
  );
  return [
    {
      ...atReplicas(w),
      at: service.key,
      other: w.key,
      says,
      dependsOn: [service.key],
      breaks: [],
    },
  ];
}

/** A workload without replicas is a fault only if it has a client. */
function hasRejected(service: ServiceSubject): boolean {
  if (!stoppedBehind(service) || !service.isProxied) return false;
  return (
    service.evidence.ask('rejected', (deciders) => deciders.lastRequests().rejected) ===
    service.spec.clusterIP
  );
}

/** A DaemonSet may wait for nodes of its kind, so only a typing error in its `nodeSelector` counts. */
function noNodes({ evidence, workloads, key }: ServiceSubject): readonly Fault[] {
  const [w, other] = workloads;
  if (other || w?.kind !== 'DaemonSet' || w.allPods.length > 0) return [];
  const labels = evidence.nodes().flatMap(({ metadata }) => labelTexts(metadata?.labels));
  const wrong = labelTexts(w.spec.nodeSelector).find((label) => !labels.includes(label));
  const meant = wrong && labels.find((label) => isMistyped(wrong, label));
  if (!meant) return [];
  const place = { object: w.key, field: [...w.field, 'nodeSelector'] };
  const hint = {
    en: `No node is labeled ${code(wrong)}. Did you mean ${code(meant)}?`,
    ko: `${code(wrong)}인 노드가 없습니다. ${code(meant)}인 노드는 있습니다.`,
  };
  return [
    {
      ...place,
      says: followedBy(requestSentence({ is: 'noBackend', service: key, ...place }), hint),
    },
  ];
}

/** An image's own server, without volumes, has nothing that a manifest could have misplaced. */
function ofService(service: ServiceSubject): readonly Fault[] {
  return targetPorts(service)
    .flatMap(({ target }) => endpointsOf(service, target))
    .filter((endpoint) => endpoint.workload.spec.volumes ?? serverAt(endpoint)?.server.config)
    .flatMap((endpoint) => serverFaults(endpoint, service.name));
}

function withoutClusterDns(w: WorkloadSubject, service: ServiceSubject): Fault {
  const { hostNetwork, dnsPolicy } = w.spec;
  const field = [...w.field, 'dnsPolicy'];
  const isImplied = hostNetwork && dnsPolicy !== 'Default';
  const setting = isImplied ? '`hostNetwork: true`' : '`dnsPolicy: Default`';
  const policy = hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst';
  return {
    field,
    says: {
      en: `**${w.name} cannot resolve the Service ${service.name}:** with ${setting}, it uses the node’s DNS server.`,
      ko: `**${w.name}[이/가] Service ${service.name}의 이름을 조회할 수 없습니다.** ${setting}이면 노드의 DNS 서버를 씁니다.`,
    },
    counterparts: isImplied ? [{ object: w.key, field: [...w.field, 'hostNetwork'] }] : [],
    action: useValue(w.key, [field], w.replacesPods ? policy : undefined),
    other: service.key,
    pods: w.pods,
    ...breaksCalls(w),
  };
}

function ofCaller(w: WorkloadSubject): readonly Fault[] {
  return namedCalls(w).flatMap(({ named, service }) => {
    if (!isJudged(w, named)) return [];
    if (!usesClusterDns({ spec: w.spec }) && !w.spec.dnsConfig?.nameservers)
      return withoutClusterDns(w, service);
    const endpoints = service.isProxied || named.port === 0 ? [] : endpointsOf(service, named.port);
    if (endpoints.length === 0 || !endpoints.every((endpoint) => isRefusing(endpoint))) return [];
    const declared = endpoints.map(declaredInstead).find(Boolean);
    const [en, ko] = named.holder.startsWith('Secret/')
      ? declared
        ? ['another port', '다른 포트']
        : ['the port', '포트']
      : [`port ${named.port}`, `${named.port} 포트`];
    const mismatch = declared
      ? followedBy(
          {
            en: `**${w.name} calls ${en} of ${service.name},** but ${declared.en}.`,
            ko: `**${w.name}[은/는] ${service.name}의 ${ko}[을/를] 호출하지만** ${declared.ko}.`,
          },
          ONE_IS_WRONG,
        )
      : {
          en: `**No Pod of ${service.name} listens on ${en}, which ${w.name} calls.**`,
          ko: `**${w.name}[이/가] 호출하는 ${ko}에서 리슨하는 ${service.name}의 Pod가 없습니다.**`,
        };
    const variable = podTexts(w.evidence, w.namespace, w.spec).find(
      ({ container, text }) => container === named.container && text === `${named.port}`,
    );
    return {
      ...placeOf(w, { ...named, ...variable }),
      says: followedBy(mismatch, HEADLESS),
      other: service.key,
      pods: w.pods,
      ...breaksCalls(w),
    };
  });
}

/** The next request that the manifests describe would fail, although every reference in them resolves. */
export const requestFails: Rule<'ingress' | 'route' | 'service' | 'workload'> = {
  id: 'request-fails',
  of: ['ingress', 'route', 'service', 'workload'],
  find(subject) {
    if (subject.evidence.isReal) return [];
    if (subject instanceof WorkloadSubject) return ofCaller(subject);
    if (subject instanceof ServiceSubject)
      return [
        ...noSelector(subject),
        ...noNodes(subject),
        ...(hasRejected(subject) ? noReplicas(subject) : []),
        ...ofService(subject),
      ];
    // An annotation that is not modelled may redirect the request, or change its protocol.
    if (subject instanceof IngressSubject && ignoredSettings(subject.object).length > 0) return [];
    return forwardsOf(subject).flatMap((forward) => [
      ...noReplicas(forward.service),
      ...followRequest(forward),
    ]);
  },
};
