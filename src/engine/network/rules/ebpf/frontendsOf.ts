import type { EndpointInfo } from '../model/EndpointInfo.ts';
import type { ProxiedPort } from '../model/ProxyTracker.ts';
import type { Frontend } from './ServiceMaps.ts';
import { ANY_ADDRESS } from './ServiceMaps.ts';

/** Returns the slots: active backends, and behind them terminating ones, which count only without any. */
function slotsOf(endpoints: readonly EndpointInfo[]): Pick<Frontend, 'backends' | 'count'> {
  const active = endpoints.filter((e) => e.ready && !e.terminating);
  const terminating = endpoints.filter((e) => e.serving && e.terminating);
  const backends = [...active, ...terminating].map(({ ip, port }) => ({ ip, port }));
  return { backends, count: active.length || terminating.length };
}

/**
 * Returns the entries of the service map for a Service port on a node.
 * Models: cilium pkg/loadbalancer/reflectors/conversions.go, writer/writer.go
 */
export function frontendsOf({ port, endpoints }: ProxiedPort): readonly Frontend[] {
  const { name, protocol, affinitySeconds, internalLocal, externalLocal } = port;
  const slots = (isLocal: boolean) => slotsOf(endpoints.filter((e) => !isLocal || e.isLocal));
  const common = { name, protocol, affinitySeconds, port: port.port, sourceRanges: [] };
  const hasTwoScopes = internalLocal !== externalLocal;
  const exposed = (type: Frontend['type'], ip: string, more: Partial<Frontend>): Frontend[] => {
    const both = { ...common, type, ip, hasTwoScopes, ...more };
    const external = { ...both, scope: 'external', ...slots(externalLocal) } as const;
    if (!both.hasTwoScopes) return [external];
    return [external, { ...both, scope: 'internal', ...slots(internalLocal) }];
  };
  return [
    ...exposed('ClusterIP', port.clusterIP, { hasTwoScopes: false }).map((frontend) => ({
      ...frontend,
      ...slots(internalLocal),
    })),
    ...(port.nodePort === 0 ? [] : exposed('NodePort', ANY_ADDRESS, { port: port.nodePort })),
    ...port.loadBalancerVIPs.flatMap((ip) =>
      exposed('LoadBalancer', ip, { sourceRanges: port.sourceRanges }),
    ),
    ...port.externalIPs.flatMap((ip) => exposed('ExternalIPs', ip, { hasTwoScopes: false })),
  ];
}
