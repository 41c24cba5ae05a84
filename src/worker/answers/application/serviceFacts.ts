import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service, ServiceSpec } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { SERVICE_NAME } from '../../../engine/network/rules/model/EndpointInfo.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import type { AppEndpoint, AppService } from '../../../protocol/application.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { targetPortsIn } from '../../read/targetPortsIn.ts';
import type { Workload } from '../../read/Workload.ts';
import { inOrder, labelTexts, named } from '../../read/Workload.ts';

/** The API server's own Service. */
export const API_SERVICE = 'Service/default/kubernetes';

/** Returns the endpoints that slices list: Pods by key, and other addresses. */
function listedIn(slices: readonly EndpointSlice[]) {
  const pods = new Map<string, AppEndpoint>();
  const addresses = new Set<string>();
  for (const slice of slices) {
    const ports = (slice.ports ?? []).flatMap((p) => p.port ?? []);
    for (const { targetRef, conditions, addresses: [address = ''] = [] } of slice.endpoints ?? []) {
      const pod = `Pod/${targetRef?.namespace}/${targetRef?.name}`;
      const all = [...new Set([...(pods.get(pod)?.ports ?? []), ...ports])];
      if (targetRef?.kind !== 'Pod') addresses.add(address);
      else pods.set(pod, { pod, ready: conditions?.ready !== false, ports: all });
    }
  }
  return { pods, addresses };
}

function outsideOf(nodeIP: string | undefined, { spec, status }: Service): readonly string[] {
  const ports = (spec?.ports ?? []).filter((p) => (p.protocol ?? 'TCP') === 'TCP');
  if (spec?.type === 'LoadBalancer') {
    const ips = (status?.loadBalancer?.ingress ?? []).flatMap((i) => i.ip ?? []);
    return ips.flatMap((ip) => ports.map((p) => hostPort(ip, p.port ?? 0)));
  }
  return ports.flatMap((p) => (p.nodePort && nodeIP ? hostPort(nodeIP, p.nodePort) : []));
}

function hasEnded(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

/** Returns the Services of a Namespace, given its workloads. */
export function serviceFacts(
  { objects, internals }: ClusterIndex,
  namespace: string,
  workloads: readonly Workload[],
): readonly AppService[] {
  const slices = inOrder<EndpointSlice>(objects, namespace, 'endpointslices');
  const services = inOrder<Service & Stored>(objects, namespace, 'services');
  const shown = services.filter((s) => objectKey(s) !== API_SERVICE);
  const keys = new Map(workloads.flatMap((w) => w.pods.map((pod) => [pod, objectKey(pod)])));
  return shown.map((service) => {
    const spec: ServiceSpec = service.spec ?? {};
    const selector = spec.type === 'ExternalName' ? [] : labelTexts(spec.selector);
    const isSelected = (pod: Pick<Pod, 'metadata'>): boolean =>
      selector.length > 0 && hasLabels(spec.selector!, pod.metadata?.labels);
    const { name } = named(service);
    const listed = listedIn(slices.filter((s) => s.metadata?.labels?.[SERVICE_NAME] === name));
    const isEndpoint = (pod: Stored): boolean =>
      (isSelected(pod) && !hasEnded(pod as Pod)) || listed.pods.has(keys.get(pod)!);
    const behind = workloads.filter((w) => isSelected(w.template) || w.pods.some(isEndpoint));
    const endpointOf = (pod: Stored): AppEndpoint => {
      const key = objectKey(pod);
      return (
        listed.pods.get(key) ?? { pod: key, ready: false, ports: targetPortsIn(spec, pod as Pod) }
      );
    };
    return {
      ...named(service),
      type: spec.clusterIP === 'None' ? 'Headless' : (spec.type as AppService['type']),
      ports: (spec.ports ?? []).map(({ port = 0, targetPort, protocol = 'TCP', nodePort = 0 }) => {
        return { port, targetPort: String(targetPort ?? port), protocol, nodePort };
      }),
      selector,
      workloads: behind.map((w) => w.key),
      endpoints: behind.flatMap((w) => w.pods.filter(isEndpoint).map(endpointOf)),
      elsewhere: spec.type === 'ExternalName' ? [spec.externalName ?? ''] : [...listed.addresses],
      outside: outsideOf(internals?.nodePortIP, service),
    };
  });
}
