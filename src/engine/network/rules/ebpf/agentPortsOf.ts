import type { Service } from '../../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../../api/discovery/endpointslice/fields.ts';
import { categorizeEndpoints } from '../model/categorizeEndpoints.ts';
import { endpointKey, endpointsOf } from '../model/EndpointInfo.ts';
import type { Place, ServiceView } from '../model/ProxyModel.ts';
import type { ProxiedPort } from '../model/ProxyTracker.ts';
import type { ServicePortInfo } from '../model/ServicePortInfo.ts';
import { servicePortsOf } from '../model/ServicePortInfo.ts';

/** A Service port as the agent reads it. */
export interface AgentPort extends ProxiedPort {
  /** Which backends the Service prefers. Without it, the agent ignores hints. */
  readonly prefers?: 'node' | 'zone';
}

function preferenceOf({ metadata, spec }: Service): AgentPort['prefers'] {
  if (spec?.internalTrafficPolicy === 'Local') return undefined;
  if (spec?.trafficDistribution === 'PreferSameNode') return 'node';
  if (['PreferSameZone', 'PreferClose'].includes(spec?.trafficDistribution ?? '')) return 'zone';
  const mode =
    metadata?.annotations?.['service.kubernetes.io/topology-aware-hints'] ??
    metadata?.annotations?.['service.kubernetes.io/topology-mode'];
  return ['', 'disabled', 'Disabled'].includes(mode ?? '') ? undefined : 'zone';
}

/** Returns what the agent takes from a slice for a port, in the form that kube-proxy would need for it. */
function sliceFor({ portName }: ServicePortInfo, slice: EndpointSlice): EndpointSlice {
  return {
    ...slice,
    ports: (slice.ports ?? [])
      .filter(({ name = '' }) => name === portName || name === '' || portName === '')
      .map((port) => ({ ...port, name: portName })),
    endpoints: (slice.endpoints ?? []).flatMap(({ addresses = [], hints, ...endpoint }) =>
      addresses.map((address) => ({
        ...endpoint,
        addresses: [address],
        ...(hints && endpoint.zone && { hints }),
      })),
    ),
  };
}

/**
 * Returns a Service's ports as the agent reads them, for `ProxyModels`.
 * Models: cilium pkg/loadbalancer/reflectors/conversions.go, pkg/k8s/endpoints.go
 */
export function agentPortsOf({ service, slices }: ServiceView, place: Place): readonly AgentPort[] {
  const { metadata, spec } = service;
  if (metadata?.labels?.['service.kubernetes.io/headless'] !== undefined) return [];
  const prefers = preferenceOf(service);
  // The API server allows spaces around a range, which the agent then cannot parse.
  const sourceRanges = (spec?.loadBalancerSourceRanges ?? []).filter((r) => r === r.trim());
  return servicePortsOf(service, 'IPv4').map((read) => {
    const loadBalancerVIPs = spec?.type === 'LoadBalancer' ? read.loadBalancerVIPs : [];
    const port = { ...read, sourceRanges, loadBalancerVIPs };
    const taken = slices.map((slice) => sliceFor(port, slice));
    const key = endpointKey(port.portName, port.protocol);
    const endpoints = (endpointsOf(taken, 'IPv4', place.node).get(key) ?? []).map((e) =>
      e.nodeName === '' ? { ...e, isLocal: true } : e,
    );
    const choice = categorizeEndpoints(endpoints, port, place.node, place.zone);
    return { port, choice, endpoints, ...(prefers && { prefers }) };
  });
}
