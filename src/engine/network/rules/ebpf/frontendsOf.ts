import type { Place } from '../model/ProxyModel.ts';
import type { AgentPort } from './agentPortsOf.ts';
import type { Frontend } from './ServiceMaps.ts';
import { ANY_ADDRESS } from './ServiceMaps.ts';
import type { Slots } from './slotsOf.ts';
import { slotsOf } from './slotsOf.ts';

type Master = Omit<Frontend, keyof Slots>;

/** Returns whether the traffic policy that applies to a frontend allows only the node's own backends. */
export function isLocalOnly({ type, scope, internalLocal, externalLocal }: Master): boolean {
  return type === 'ClusterIP' || scope === 'internal' ? internalLocal : externalLocal;
}

/** Returns a frontend with the port's current backends, which its own traffic policy filters. */
export function withSlots(master: Master, port: AgentPort, topology?: Place): Frontend {
  return { ...master, ...slotsOf(port, isLocalOnly(master), topology) };
}

/**
 * Returns the entries of the service map for a Service port. Of two with one address, the later counts.
 * Models: cilium pkg/loadbalancer/reflectors/conversions.go convertService
 */
export function frontendsOf(agentPort: AgentPort, topology?: Place): readonly Frontend[] {
  const { port } = agentPort;
  const { service, name, protocol, affinitySeconds, internalLocal, externalLocal } = port;
  const common = { service, name, protocol, affinitySeconds, internalLocal, externalLocal };
  const master = (type: Frontend['type'], ip: string): Master => ({
    ...common,
    type,
    ip,
    port: type === 'NodePort' ? port.nodePort : port.port,
    scope: 'external',
    sourceRanges: type === 'LoadBalancer' || type === 'ExternalIPs' ? port.sourceRanges : [],
    hasTwoScopes: type !== 'ClusterIP' && internalLocal !== externalLocal,
  });
  const scoped = (external: Master): Master[] =>
    external.hasTwoScopes ? [external, { ...external, scope: 'internal' }] : [external];
  return [
    master('ClusterIP', port.clusterIP),
    ...(port.nodePort === 0 ? [] : scoped(master('NodePort', ANY_ADDRESS))),
    ...port.loadBalancerVIPs.flatMap((ip) => scoped(master('LoadBalancer', ip))),
    ...port.externalIPs.map((ip) => master('ExternalIPs', ip)),
  ].map((each) => withSlots(each, agentPort, topology));
}
