import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { ProxyMode } from '../../../engine/api/ProxyMode.ts';
import type { Backend } from './randomServices.ts';

/** A connection attempt to one of a Service's addresses. */
export interface Attempt {
  readonly service: Service;
  readonly from: 'pod' | 'host' | 'outside';
  /** The sending machine; '' for outside. */
  readonly machine: string;
  /** `externalIP`: also that of a load balancer. */
  readonly to: 'clusterIP' | 'externalIP' | 'nodePort';
  readonly dst: string;
  /** The node whose rules decide, and its zone. */
  readonly judge: { readonly name: string; readonly zone: string };
  readonly mode: ProxyMode;
}

/** The outcomes that the documentation of Services allows. */
export interface ExpectedEnd {
  readonly end: 'pod' | 'host' | 'rejected' | 'dropped' | 'noRoute';
  /** IPs of the Pods that may get it. */
  readonly ips: readonly string[];
  /** The reply reaches the client. */
  readonly answered: boolean;
}

function pods(list: readonly Backend[]): ExpectedEnd {
  return { end: 'pod', ips: list.map((b) => b.ip), answered: true };
}

function ended(end: ExpectedEnd['end']): ExpectedEnd {
  return { end, ips: [], answered: end === 'host' };
}

const zoneOf = (node: string): string => `zone-${'abc'[Number(node.at(-1)) - 1]}`;

/** Returns ready backends, nearby ones if preferred and present; otherwise terminating ones. */
function anywhere(all: readonly Backend[], s: Service, judge: Attempt['judge']) {
  const ready = all.filter((b) => b.state === 'ready');
  if (ready.length === 0) return all.filter((b) => b.state === 'leaving');
  const wish = s.spec?.trafficDistribution;
  const sameNode = ready.filter((b) => b.node === judge.name);
  if (wish === 'PreferSameNode' && sameNode.length > 0) return sameNode;
  const sameZone = ready.filter((b) => zoneOf(b.node) === judge.zone);
  return wish !== undefined && sameZone.length > 0 ? sameZone : ready;
}

function onNode(all: readonly Backend[], node: string): readonly Backend[] {
  const here = all.filter((b) => b.node === node);
  const ready = here.filter((b) => b.state === 'ready');
  return ready.length > 0 ? ready : here.filter((b) => b.state === 'leaving');
}

/**
 * Derives a connection attempt's outcome from the Service and its Pods alone, following
 * kubernetes.io/docs/reference/networking/virtual-ips.
 */
export function expectedEnd(a: Attempt, backends: readonly Backend[]): ExpectedEnd {
  // In userspace mode, the node's own processes reach an external IP only if the node has it.
  const isForeign = a.from === 'host' && a.service.spec?.externalIPs?.includes(a.dst);
  if (a.mode === 'userspace') return ended(isForeign ? 'noRoute' : 'host');
  const { internalTrafficPolicy, externalTrafficPolicy, selector } = a.service.spec ?? {};
  const all = backends.filter((b) => b.group === selector?.['group'] && b.state !== 'dead');
  const policy = a.to === 'clusterIP' ? internalTrafficPolicy : externalTrafficPolicy;
  const isOwn = a.machine === a.judge.name;
  // In iptables mode, external addresses are rejected for incoming and forwarded packets, but not
  // for the node's own processes.
  const outward = a.mode === 'iptables' && a.from === 'host' && isOwn && a.to === 'externalIP';
  if (all.length === 0) return ended(outward ? 'noRoute' : 'rejected');
  const any = anywhere(all, a.service, a.judge);
  if (policy !== 'Local') return pods(any);
  const local = onNode(all, a.judge.name);
  if (a.mode === 'ipvs') return ipvsLocal(a, local, any, isOwn);
  // An internal client reaches an external address as if via a balancer: any endpoint.
  if (a.to !== 'clusterIP' && isOwn) return pods(any);
  return local.length > 0 ? pods(local) : ended('dropped');
}

/**
 * ipvs has one virtual server for all clients. Without a local endpoint it uses remote ones. Their
 * replies to clients other than this node bypass it, keep the Pod's address and are invalid.
 */
function ipvsLocal(
  a: Attempt,
  local: readonly Backend[],
  any: readonly Backend[],
  isOwn: boolean,
): ExpectedEnd {
  if (local.length > 0) return pods(local);
  const { type, externalIPs } = a.service.spec ?? {};
  const isExternal = type !== 'ClusterIP' || externalIPs !== undefined;
  return isExternal ? { ...pods(any), answered: isOwn } : ended('rejected');
}
