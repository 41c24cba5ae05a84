import type { Service } from '../../api/core/service/fields.ts';
import { hostPort } from '../rules/model/ipFamily.ts';
import { servicePortsOf } from '../rules/model/ServicePortInfo.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { serviceOfSlice } from '../rules/model/EndpointInfo.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { Transition } from '../../client/SharedCache.ts';
import { sharedResult } from '../../sim/sharedResult.ts';

const NO_SERVICE: Service = {};
const texts = new WeakMap<Service, string>();

/** Returns a text that is equal for Services with equal rules; computed once for all nodes. */
export function portsText(service = NO_SERVICE): string {
  let text = texts.get(service);
  if (!text) texts.set(service, (text = JSON.stringify(servicePortsOf(service, 'IPv4'))));
  return text;
}

/** Returns a lookup from address to Service port name ('' for none). */
export function serviceNames(services: readonly Service[]): (t: Tuple) => string {
  const names = new Map<string, string>();
  for (const p of services.flatMap((s) => servicePortsOf(s, 'IPv4'))) {
    for (const ip of [p.clusterIP, ...p.externalIPs, ...p.loadBalancerVIPs]) {
      names.set(`${p.protocol} ${hostPort(ip, p.port)}`, p.name);
    }
    if (p.nodePort !== 0) names.set(`${p.protocol} ${p.nodePort}`, p.name);
  }
  return ({ protocol, dst, dport }) =>
    names.get(`${protocol} ${hostPort(dst, dport)}`) ?? names.get(`${protocol} ${dport}`) ?? '';
}

/** Returns the Services that a slice's change concerns. */
export const servicesOfChange = sharedResult(
  (old?: EndpointSlice, now?: EndpointSlice): readonly string[] => {
    const keys = [old, now].map((s) => (s?.addressType === 'IPv4' ? serviceOfSlice(s) : ''));
    return [...new Set(keys)].filter((key) => key !== '');
  },
);

/** Returns the Services that several changes concern. */
export const servicesOfChanges = sharedResult(
  (changes: readonly Transition<EndpointSlice>[]): readonly string[] =>
    changes.flatMap(({ old, now }) => servicesOfChange(old, now)),
);
