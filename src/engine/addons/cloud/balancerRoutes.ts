import type { Node } from '../../api/core/node/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { Informer } from '../../client/Informer.ts';
import type { Tuple } from '../../network/kernel/Conntrack.ts';
import { tupleKey } from '../../network/kernel/Conntrack.ts';
import { hashString } from '../../sim/hash.ts';

/** Labelled nodes get no traffic from outside balancers. */
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** Indexes of the informers. */
export const BY_EXTERNAL_IP = 'externalIP';
export const OF_SERVICE = 'service';

/** Inputs of the routing decision. */
export interface RouteSources {
  readonly services: Informer<Service>;
  readonly nodes: Informer<Node>;
  readonly slices: Informer<EndpointSlice>;
}

const nameOf = (n: Node): string => n.metadata?.name ?? '';
const hasLabel = (n: Node, key: string): boolean => n.metadata?.labels?.[key] !== undefined;
/** kubeadm excludes the control plane's nodes. Here they serve only in a cluster without workers, or for their own Pods. */
const isWorker = (n: Node): boolean => !hasLabel(n, CONTROL_PLANE);

function isReady(n: Node): boolean {
  return n.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True') ?? false;
}

/** Returns nodes with a ready endpoint of a Service. */
function nodesWithEndpoints(slices: readonly EndpointSlice[]): ReadonlySet<string> {
  const all = slices.flatMap((s) => s.endpoints ?? []);
  return new Set(all.filter((e) => e.conditions?.ready ?? true).map((e) => e.nodeName ?? ''));
}

/**
 * Nodes that a Service's traffic from outside is spread over. With externalTrafficPolicy Local only
 * those with a ready endpoint; the rest would drop it.
 */
function backends(s: Service, from: RouteSources): readonly string[] {
  const all = from.nodes.list();
  const nodes = all.filter((n) => isReady(n) && !hasLabel(n, EXCLUDED));
  if (s.spec?.externalTrafficPolicy !== 'Local')
    return (all.some(isWorker) ? nodes.filter(isWorker) : nodes).map(nameOf);
  const key = `${s.metadata?.namespace}/${s.metadata?.name}`;
  const serving = nodesWithEndpoints(from.slices.byIndex(OF_SERVICE, key));
  return nodes.map(nameOf).filter((name) => serving.has(name));
}

/** Returns the node for an outside connection to a Service; stable for each connection. */
export function backendOf(s: Service, p: Tuple, from: RouteSources): string | undefined {
  const nodes = backends(s, from);
  return nodes[(hashString(tupleKey(p)).a >>> 0) % Math.max(1, nodes.length)];
}
