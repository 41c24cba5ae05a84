import type { Service } from '../../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../../engine/api/discovery/endpointslice/fields.ts';
import { serviceOfSlice } from '../../../../engine/network/rules/model/EndpointInfo.ts';
import type { RequestFailure } from '../../../../engine/network/sockets/RequestFailure.ts';
import { namespacedKey } from '../../../../engine/runtime/calls/ObjectLookup.ts';
import type { ObjectField, Worded } from '../../../../protocol/problems.ts';
import type { StoredObjects } from '../../../read/StoredObjects.ts';
import { code } from '../wording.ts';

/** A cause that a packet's end does not show, and the field behind it. */
interface ServiceCause {
  readonly says: Worded;
  readonly place: ObjectField | undefined;
}

type Objects = Pick<StoredObjects, 'list'>;

const NOT_WRITTEN = {
  en: '**The node has no rule or map entry for the Service.** kube-proxy or the eBPF agent has not written one yet, or is not running.',
  ko: '**노드에 이 Service의 규칙이나 맵 항목이 없습니다.** kube-proxy나 eBPF 에이전트가 아직 쓰지 않았거나 실행 중이 아닙니다.',
};

/** Returns the traffic policy for an address, if that is one of a Service's. */
function policyAt({ spec = {}, status }: Service, ip: string, port: number) {
  const hasPort = spec.ports?.some((p) => p.port === port);
  if (ip === spec.clusterIP) return hasPort ? 'internalTrafficPolicy' : undefined;
  const isBalanced = hasPort && status?.loadBalancer?.ingress?.some((point) => point.ip === ip);
  const isNodePort = spec.ports?.some((p) => p.nodePort === port);
  return isBalanced || isNodePort ? 'externalTrafficPolicy' : undefined;
}

function hasReadyEndpoint(objects: Objects, { metadata }: Service): boolean {
  return (objects.list('endpointslices', metadata!.namespace!) as readonly EndpointSlice[])
    .filter((slice) => serviceOfSlice(slice) === `${metadata!.namespace}/${metadata!.name}`)
    .some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
}

/** Returns the Service that has an address. */
export function serviceAt(objects: Objects, ip: string, port: number): Service | undefined {
  const services = objects.list('services', '') as readonly Service[];
  return services.find((each) => policyAt(each, ip, port));
}

function outsideOfRanges(service: Service): ServiceCause | undefined {
  if (!service.spec?.loadBalancerSourceRanges?.length) return undefined;
  const says = {
    en: '**The client’s address is not in the Service’s `loadBalancerSourceRanges`.**',
    ko: '**클라이언트의 주소가 Service의 `loadBalancerSourceRanges`에 없습니다.**',
  };
  const field = ['spec', 'loadBalancerSourceRanges'];
  return { says, place: { object: namespacedKey(service), field } };
}

/**
 * Returns why a request has failed although the Service has its port, or has ready endpoints. A
 * dropped packet does not say where it was going, so that needs the address that was `dialled`.
 */
export function serviceCause(
  objects: Objects,
  failure: RequestFailure,
  dialled?: { readonly ip: string; readonly port: number },
): ServiceCause | undefined {
  const isRejected = failure.is === 'noEndpoints' || failure.is === 'noRoute';
  const to = isRejected ? failure : failure.is === 'ruleDrops' && dialled;
  const service = to && serviceAt(objects, to.ip, to.port);
  if (!service) return undefined;
  const { ip, port } = to;
  if (failure.is === 'noRoute')
    return ip === service.spec!.clusterIP ? { says: NOT_WRITTEN, place: undefined } : undefined;
  const policy = policyAt(service, ip, port)!;
  if (!hasReadyEndpoint(objects, service)) return undefined;
  if (service.spec![policy] !== 'Local') return isRejected ? undefined : outsideOfRanges(service);
  return {
    says: {
      en: `**The Service has no ready endpoint on this node,** and its ${code(policy)} is \`Local\`.`,
      ko: `**이 노드에는 Service의 준비된 엔드포인트가 없는데** ${code(policy)} 값이 \`Local\`입니다.`,
    },
    place: { object: namespacedKey(service), field: ['spec', policy] },
  };
}
