import type { Service, ServicePort } from '../../../api/core/service/fields.ts';
import { HOST_PORT_ANNOTATION } from '../../../api/core/service/hostPortStandIn.ts';
import type { IPFamily } from './ipFamily.ts';
import { canonicalCIDR, canonicalIP, familyOf, isZeroCIDR } from './ipFamily.ts';

/** A protocol in lower case, as rules write it. */
export type ProxyProtocol = 'tcp' | 'udp' | 'sctp';

/**
 * One port of a Service in one family, with all that a proxier needs of it.
 * Models: pkg/proxy/serviceport.go BaseServicePortInfo
 */
export interface ServicePortInfo {
  /** `namespace/name` */
  readonly service: string;
  readonly portName: string;
  /** `namespace/name:port`, without the colon for an unnamed port. */
  readonly name: string;
  readonly protocol: ProxyProtocol;
  readonly clusterIP: string;
  readonly port: number;
  /** 0 for none. */
  readonly nodePort: number;
  readonly externalIPs: readonly string[];
  /** The external IPs take the place of host ports. */
  readonly isHostPort?: true;
  readonly loadBalancerVIPs: readonly string[];
  /** Empty: no restriction. */
  readonly sourceRanges: readonly string[];
  /** Seconds of ClientIP affinity; 0 for none. */
  readonly affinitySeconds: number;
  readonly externalLocal: boolean;
  readonly internalLocal: boolean;
  /** 0 for none. */
  readonly healthCheckNodePort: number;
}

/** Label by which a Service selects another proxy. */
export const OTHER_PROXY = 'service.kubernetes.io/service-proxy-name';

function isProxied(s: Service): boolean {
  const ip = s.spec?.clusterIP ?? '';
  if (ip === '' || ip === 'None' || s.spec?.type === 'ExternalName') return false;
  return s.metadata?.labels?.[OTHER_PROXY] === undefined;
}

function rangesOf(s: Service, family: IPFamily): readonly string[] {
  return (s.spec?.loadBalancerSourceRanges ?? [])
    .map((r) => r.trim())
    .filter((r) => familyOf(r) === family)
    .map(canonicalCIDR);
}

/** Returns a family's source ranges; a range of all addresses removes the restriction. */
function sourceRangesOf(s: Service, family: IPFamily): readonly string[] {
  const ranges = rangesOf(s, family);
  return ranges.some(isZeroCIDR) ? [] : ranges;
}

/** kube-proxy reads only the status, regardless of the type. */
function vipsOf(s: Service, family: IPFamily): readonly string[] {
  return (s.status?.loadBalancer?.ingress ?? [])
    .filter((i) => (i.ip ?? '') !== '' && (i.ipMode ?? 'VIP') === 'VIP')
    .map((i) => canonicalIP(i.ip!))
    .filter((ip) => familyOf(ip) === family);
}

/** Models: pkg/api/v1/service/util.go ExternallyAccessible */
function isExternal(s: Service): boolean {
  const type = s.spec?.type ?? 'ClusterIP';
  if (type === 'LoadBalancer' || type === 'NodePort') return true;
  return type === 'ClusterIP' && (s.spec?.externalIPs?.length ?? 0) > 0;
}

function portInfo(s: Service, p: ServicePort, clusterIP: string, f: IPFamily): ServicePortInfo {
  const spec = s.spec ?? {};
  const service = `${s.metadata?.namespace ?? ''}/${s.metadata?.name ?? ''}`;
  const portName = p.name ?? '';
  const sticky = spec.sessionAffinity === 'ClientIP';
  const externalLocal = spec.externalTrafficPolicy === 'Local' && isExternal(s);
  return {
    service,
    portName,
    name: portName === '' ? service : `${service}:${portName}`,
    protocol: (p.protocol ?? 'TCP').toLowerCase() as ProxyProtocol,
    clusterIP,
    port: p.port ?? 0,
    nodePort: p.nodePort ?? 0,
    externalIPs: (spec.externalIPs ?? []).filter((ip) => familyOf(ip) === f).map(canonicalIP),
    ...(s.metadata?.annotations?.[HOST_PORT_ANNOTATION] === 'true' && { isHostPort: true }),
    loadBalancerVIPs: vipsOf(s, f),
    sourceRanges: sourceRangesOf(s, f),
    affinitySeconds: sticky ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800) : 0,
    externalLocal,
    internalLocal: spec.internalTrafficPolicy === 'Local',
    healthCheckNodePort:
      externalLocal && spec.type === 'LoadBalancer' ? (spec.healthCheckNodePort ?? 0) : 0,
  };
}

/** The ports of a Service that a proxier of a family programs; none for headless and external names. */
export function servicePortsOf(s: Service, family: IPFamily): readonly ServicePortInfo[] {
  if (!isProxied(s)) return [];
  const ips = s.spec?.clusterIPs?.length ? s.spec.clusterIPs : [s.spec?.clusterIP ?? ''];
  const clusterIP = ips.find((ip) => familyOf(ip) === family);
  if (clusterIP === undefined) return [];
  return (s.spec?.ports ?? []).map((p) => portInfo(s, p, canonicalIP(clusterIP), family));
}

/**
 * Text that differs when a Service counts as changed: its ports in any order, and whether a range
 * of all addresses is named.
 * Models: pkg/proxy/servicechangetracker.go Update
 */
export function serviceSignature(s: Service, family: IPFamily): string {
  const ports = servicePortsOf(s, family).map((p) => JSON.stringify(p));
  const open = ports.length > 0 && rangesOf(s, family).some(isZeroCIDR);
  return `${ports.sort().join()}${open}`;
}

/** Whether a port is reachable by a node port, a load balancer's address or an external one. */
export function isExternallyAccessible(p: ServicePortInfo): boolean {
  return p.nodePort !== 0 || p.loadBalancerVIPs.length > 0 || p.externalIPs.length > 0;
}

/** Whether cluster-wide endpoints are used; Pods and nodes reach them despite policy Local. */
export function usesClusterEndpoints(p: ServicePortInfo): boolean {
  return !p.internalLocal || isExternallyAccessible(p);
}

/** Whether some traffic may go to endpoints of its own node only. */
export function usesLocalEndpoints(p: ServicePortInfo): boolean {
  return p.internalLocal || (p.externalLocal && isExternallyAccessible(p));
}
