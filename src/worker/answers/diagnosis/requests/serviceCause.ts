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

/** Returns why a request has failed although the Service has its port, or has ready endpoints. */
export function serviceCause(objects: Objects, failure: RequestFailure): ServiceCause | undefined {
  if (failure.is !== 'noEndpoints' && failure.is !== 'noRoute') return undefined;
  const { ip, port } = failure;
  const services = objects.list('services', '') as readonly Service[];
  const service = services.find((each) => policyAt(each, ip, port));
  if (!service) return undefined;
  if (failure.is === 'noRoute')
    return ip === service.spec!.clusterIP ? { says: NOT_WRITTEN, place: undefined } : undefined;
  const policy = policyAt(service, ip, port)!;
  if (service.spec![policy] !== 'Local' || !hasReadyEndpoint(objects, service)) return undefined;
  return {
    says: {
      en: `**The Service has no ready endpoint on this node,** and its ${code(policy)} is \`Local\`.`,
      ko: `**이 노드에는 Service의 준비된 엔드포인트가 없는데** ${code(policy)} 값이 \`Local\`입니다.`,
    },
    place: { object: namespacedKey(service), field: ['spec', policy] },
  };
}
