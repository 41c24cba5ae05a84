import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { PlainCluster } from './PlainCluster.ts';
import { amount, asks, covers, nodeLabel, nodeMeets, podsOn, selects } from './PlainCluster.ts';

type Affinity = NonNullable<NonNullable<Pod['spec']>['affinity']>;
/** A term of affinity between Pods. */
export type PodTerm = NonNullable<
  NonNullable<Affinity['podAffinity']>['requiredDuringSchedulingIgnoredDuringExecution']
>[number];
/** A constraint of even spreading. */
export type Spread = NonNullable<NonNullable<Pod['spec']>['topologySpreadConstraints']>[number];

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' } as const;

function tainted(pod: Pod, node: Node): boolean {
  const hard = (node.spec?.taints ?? []).filter((t) => t.effect !== 'PreferNoSchedule');
  return hard.some((t) => !covers(pod, t));
}

function meetsNode({ spec }: Pod, node: Node): boolean {
  const wanted = Object.entries(spec?.nodeSelector ?? {});
  if (!wanted.every(([k, v]) => nodeLabel(node, k) === v)) return false;
  const terms =
    spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  return !terms || terms.some((t) => nodeMeets(t, node));
}

function hostPorts({ spec }: Pod) {
  return (spec?.containers ?? []).flatMap((c) => (c.ports ?? []).filter((p) => p.hostPort));
}

/** Returns whether a host port that the Pod requests is held by another Pod of the node. */
export function portTaken(c: PlainCluster, pod: Pod, node: Node): boolean {
  const taken = podsOn(c, node).flatMap(hostPorts);
  const any = (ip: string | undefined) => !ip || ip === '0.0.0.0';
  return hostPorts(pod).some((p) =>
    taken.some(
      (q) =>
        q.hostPort === p.hostPort &&
        (q.protocol ?? 'TCP') === (p.protocol ?? 'TCP') &&
        (any(q.hostIP) || any(p.hostIP) || q.hostIP === p.hostIP),
    ),
  );
}

/** Whether a node has no room, by the sums over its Pods. */
export function full(c: PlainCluster, pod: Pod, node: Node): boolean {
  const there = podsOn(c, node);
  const has = node.status?.allocatable ?? {};
  if (there.length + 1 > amount('pods', has['pods'])) return true;
  return ['cpu', 'memory', 'example.com/gpu'].some((resource) => {
    const wanted = asks(pod, resource);
    const taken = there.reduce((sum, p) => sum + asks(p, resource), 0);
    return wanted > 0 && wanted + taken > amount(resource, has[resource]);
  });
}

/** Selector of a constraint with the Pod's own values of `matchLabelKeys`. */
export function spreadSelects(s: Spread, pod: Pod, other: Pod): boolean {
  const own = pod.metadata?.labels ?? {};
  const same = (s.matchLabelKeys ?? []).filter((k) => own[k] !== undefined);
  return (
    other.metadata?.namespace === pod.metadata?.namespace &&
    other.metadata?.deletionTimestamp === undefined &&
    selects(s.labelSelector, other.metadata?.labels) &&
    same.every((k) => other.metadata?.labels?.[k] === own[k])
  );
}

/** Returns whether a node is included when Pods are counted for a constraint. */
export function countsFor(s: Spread, pod: Pod, node: Node): boolean {
  if (s.nodeAffinityPolicy !== 'Ignore' && !meetsNode(pod, node)) return false;
  return s.nodeTaintsPolicy !== 'Honor' || !tainted(pod, node);
}

function skewed(c: PlainCluster, pod: Pod, node: Node): boolean {
  const all = pod.spec?.topologySpreadConstraints ?? [];
  const hard = all.filter((s) => s.whenUnsatisfiable === 'DoNotSchedule');
  return hard.some((s) => {
    const value = nodeLabel(node, s.topologyKey);
    if (value === undefined) return true;
    const counts = new Map<string, number>();
    for (const n of c.nodes) {
      if (hard.some((x) => nodeLabel(n, x.topologyKey) === undefined)) continue;
      if (!countsFor(s, pod, n)) continue;
      const at = nodeLabel(n, s.topologyKey)!;
      const matching = podsOn(c, n).filter((p) => spreadSelects(s, pod, p)).length;
      counts.set(at, (counts.get(at) ?? 0) + matching);
    }
    const least = counts.size < (s.minDomains ?? 1) ? 0 : Math.min(...counts.values());
    const self = spreadSelects(s, pod, pod) ? 1 : 0;
    return (counts.get(value) ?? 0) + self - least > (s.maxSkew ?? 1);
  });
}

/** Returns whether a Pod's term matches another Pod. */
export function termMeans(c: PlainCluster, owner: Pod, t: PodTerm, other: Pod): boolean {
  const space = other.metadata?.namespace ?? '';
  const own = !t.namespaces?.length && !t.namespaceSelector;
  const near =
    (own && space === owner.metadata?.namespace) ||
    (t.namespaces ?? []).includes(space) ||
    selects(t.namespaceSelector, c.namespace(space));
  return near && selects(t.labelSelector, other.metadata?.labels);
}

/** Returns a Pod's required affinity or anti-affinity terms. */
export function requiredTerms(pod: Pod, side: 'podAffinity' | 'podAntiAffinity') {
  return pod.spec?.affinity?.[side]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

function sameDomain(t: PodTerm, a: Node, b: Node): boolean {
  const value = nodeLabel(a, t.topologyKey);
  return value !== undefined && value === nodeLabel(b, t.topologyKey);
}

function lonely(c: PlainCluster, pod: Pod, node: Node): boolean {
  const terms = requiredTerms(pod, 'podAffinity');
  if (terms.length === 0) return false;
  if (terms.some((t) => nodeLabel(node, t.topologyKey) === undefined)) return true;
  const friend = (p: Pod) => terms.every((t) => termMeans(c, pod, t, p));
  const friends = c.standing.filter((s) => friend(s.pod));
  const near = terms.every((t) => friends.some((s) => sameDomain(t, s.node, node)));
  const counted = friends.some((s) => terms.some((t) => nodeLabel(s.node, t.topologyKey)));
  return !near && (counted || !friend(pod));
}

function repelled(c: PlainCluster, pod: Pod, node: Node): boolean {
  const own = requiredTerms(pod, 'podAntiAffinity');
  return c.standing.some(
    (s) =>
      own.some((t) => sameDomain(t, s.node, node) && termMeans(c, pod, t, s.pod)) ||
      requiredTerms(s.pod, 'podAntiAffinity').some(
        (t) => sameDomain(t, s.node, node) && termMeans(c, s.pod, t, pod),
      ),
  );
}

type Refuses = (c: PlainCluster, pod: Pod, node: Node) => boolean;

/** Every filter in the default profile's order; true means that it rejects the node. */
export const PLAIN_FILTERS: readonly (readonly [plugin: string, refuses: Refuses])[] = [
  ['NodeUnschedulable', (_, p, n) => n.spec?.unschedulable === true && !covers(p, CORDON)],
  ['TaintToleration', (_, p, n) => tainted(p, n)],
  ['NodeAffinity', (_, p, n) => !meetsNode(p, n)],
  ['NodePorts', portTaken],
  ['NodeResourcesFit', full],
  ['PodTopologySpread', skewed],
  ['InterPodAffinity', (c, p, n) => lonely(c, p, n) || repelled(c, p, n)],
];
