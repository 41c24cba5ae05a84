import type { EndpointInfo } from '../network/rules/model/EndpointInfo.ts';
import { hostPort } from '../network/rules/model/ipFamily.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import { ipv4Number, ipv4Text } from '../go/ip.ts';

const ENDPOINTS = 3;

/** Starts after the API server's range, so that no real Service has one of these addresses. */
const SERVICES = ipv4Number('10.97.0.0');
const PODS = ipv4Number('10.160.0.0');

const NONE: readonly never[] = [];

function endpoint(i: number): EndpointInfo {
  const ip = ipv4Text(PODS + i);
  return {
    ip,
    port: 8080,
    address: hostPort(ip, 8080),
    nodeName: '',
    isLocal: false,
    ready: true,
    serving: true,
    terminating: false,
    zoneHints: NONE,
    nodeHints: NONE,
  };
}

function make(i: number): ProxiedPort {
  const service = `team-${String(i % 97).padStart(2, '0')}/app-${String(i).padStart(5, '0')}`;
  const cluster = Array.from({ length: ENDPOINTS }, (_, e) => endpoint(i * ENDPOINTS + e));
  return {
    port: {
      service,
      portName: 'http',
      name: `${service}:http`,
      protocol: 'tcp',
      clusterIP: ipv4Text(SERVICES + i),
      port: 80,
      nodePort: 0,
      externalIPs: NONE,
      loadBalancerVIPs: NONE,
      sourceRanges: NONE,
      affinitySeconds: 0,
      externalLocal: false,
      internalLocal: false,
      healthCheckNodePort: 0,
    },
    choice: { cluster, local: NONE, reachable: cluster, hasAny: true },
    endpoints: cluster,
  };
}

const made: ProxiedPort[] = [];

/** Returns the first `n` synthetic Services, each with one port and three endpoints. */
export function backgroundPorts(n: number): readonly ProxiedPort[] {
  while (made.length < n) made.push(make(made.length));
  return made.slice(0, n);
}
