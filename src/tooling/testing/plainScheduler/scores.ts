import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { PodTerm } from './filters.ts';
import { countsFor, requiredTerms, spreadSelects, termMeans } from './filters.ts';
import type { PlainCluster } from './PlainCluster.ts';
import { amount, asks, covers, nodeLabel, nodeMeets, podsOn } from './PlainCluster.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const MIB = 1024 * 1024;
/** What a container without a request counts for when nodes are rated. */
const MISSING: Readonly<Record<string, number>> = { cpu: 100, memory: 200 * MIB };
const RATED = ['cpu', 'memory'];

function free(c: PlainCluster, pod: Pod, node: Node): number {
  const shares = RATED.map((resource) => {
    const has = amount(resource, node.status?.allocatable?.[resource]);
    const all = [...podsOn(c, node), pod];
    const taken = all.reduce((sum, p) => sum + asks(p, resource, MISSING[resource]), 0);
    return taken > has ? 0 : Math.trunc(((has - taken) * 100) / has);
  });
  return Math.trunc((shares[0]! + shares[1]!) / 2);
}

function evenness(node: Node, pods: readonly Pod[]): number {
  const [cpu, memory] = RATED.map((resource) => {
    const taken = pods.reduce((sum, p) => sum + asks(p, resource), 0);
    return Math.min(1, taken / amount(resource, node.status?.allocatable?.[resource]));
  });
  return Math.trunc((1 - Math.abs((cpu! - memory!) / 2)) * 100);
}

function balance(c: PlainCluster, pod: Pod, node: Node): number {
  if (RATED.every((resource) => asks(pod, resource) === 0)) return 0;
  const there = podsOn(c, node);
  return 50 + Math.trunc((50 + evenness(node, [...there, pod]) - evenness(node, there)) / 2);
}

function images(c: PlainCluster, pod: Pod, node: Node): number {
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
  const has = (n: Node, name: string) =>
    (n.status?.images ?? []).find((i) => i.names?.includes(name));
  let sum = 0;
  for (const { image = '' } of containers) {
    const size = has(node, image)?.sizeBytes;
    const holders = c.nodes.filter((n) => has(n, image)).length;
    if (size !== undefined) sum += Math.trunc(size * (holders / c.nodes.length));
  }
  const most = 1000 * MIB * containers.length;
  const kept = Math.min(Math.max(sum, 23 * MIB), most);
  return Math.trunc((100 * (kept - 23 * MIB)) / (most - 23 * MIB));
}

function softTaints(_: PlainCluster, pod: Pod, node: Node): number {
  const tolerations = (pod.spec?.tolerations ?? []).filter(
    (t) => !t.effect || t.effect === 'PreferNoSchedule',
  );
  const soft = { ...pod, spec: { ...pod.spec, tolerations } };
  const taints = (node.spec?.taints ?? []).filter((t) => t.effect === 'PreferNoSchedule');
  return taints.filter((t) => !covers(soft, t)).length;
}

function liked(_: PlainCluster, pod: Pod, node: Node): number {
  const wishes =
    pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const met = wishes.filter((w) => nodeMeets(w.preference, node));
  return met.reduce((sum, w) => sum + (w.weight ?? 0), 0);
}

/** Sums the affinity weights between the Pod and the Pods in the node's domains. */
function company(c: PlainCluster, pod: Pod, node: Node): number {
  let sum = 0;
  const add = (
    owner: Pod,
    t: PodTerm | undefined,
    other: Pod,
    { at, weight }: { readonly at: Node; readonly weight: number },
  ) => {
    const value = nodeLabel(node, t?.topologyKey);
    if (!t || value === undefined || value !== nodeLabel(at, t.topologyKey)) return;
    if (termMeans(c, owner, t, other)) sum += weight;
  };
  const wishes = (p: Pod, side: 'podAffinity' | 'podAntiAffinity') =>
    p.spec?.affinity?.[side]?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const { pod: other, node: at } of c.standing) {
    for (const [owner, of] of [
      [pod, other],
      [other, pod],
    ] as const) {
      for (const w of wishes(owner, 'podAffinity'))
        add(owner, w.podAffinityTerm, of, { at, weight: w.weight ?? 0 });
      for (const w of wishes(owner, 'podAntiAffinity'))
        add(owner, w.podAffinityTerm, of, { at, weight: -(w.weight ?? 0) });
    }
    for (const t of requiredTerms(other, 'podAffinity')) add(other, t, pod, { at, weight: 1 });
  }
  return sum;
}

function softConstraints(pod: Pod) {
  const all = pod.spec?.topologySpreadConstraints ?? [];
  return all.filter((s) => s.whenUnsatisfiable === 'ScheduleAnyway');
}

/** Crowding of the node's domains; undefined for a node that lacks a key. */
function crowding(c: PlainCluster, pod: Pod, feasible: readonly Node[]): (number | undefined)[] {
  const soft = softConstraints(pod);
  const whole = (n: Node) => soft.every((s) => nodeLabel(n, s.topologyKey) !== undefined);
  const rated = feasible.filter(whole);
  return feasible.map((node) => {
    if (!whole(node)) return undefined;
    let score = 0;
    for (const s of soft) {
      const value = nodeLabel(node, s.topologyKey);
      const own = s.topologyKey === HOSTNAME;
      const domains = own
        ? rated.length
        : new Set(rated.map((n) => nodeLabel(n, s.topologyKey))).size;
      const near = own
        ? [node]
        : c.nodes.filter(
            (n) => nodeLabel(n, s.topologyKey) === value && whole(n) && countsFor(s, pod, n),
          );
      const count = near.flatMap((n) => podsOn(c, n)).filter((p) => spreadSelects(s, pod, p));
      score += count.length * Math.log(domains + 2) + ((s.maxSkew ?? 1) - 1);
    }
    return Math.round(score);
  });
}

function spreading(c: PlainCluster, pod: Pod, feasible: readonly Node[]): number[] {
  if (softConstraints(pod).length === 0) return feasible.map(() => 0);
  const raw = crowding(c, pod, feasible);
  const known = raw.filter((r) => r !== undefined);
  const most = Math.max(0, ...known);
  const least = Math.min(...known);
  return raw.map((r) => {
    if (r === undefined) return 0;
    return most === 0 ? 100 : Math.trunc((100 * (most + least - r)) / most);
  });
}

type Rate = (c: PlainCluster, pod: Pod, node: Node) => number;

function share(raw: readonly number[]): number[] {
  const most = Math.max(...raw);
  return raw.map((r) => (most === 0 ? 0 : Math.trunc((100 * r) / most)));
}

function between(raw: readonly number[]): number[] {
  const least = Math.min(...raw);
  const span = Math.max(...raw) - least;
  return raw.map((r) => (span === 0 ? 0 : Math.trunc(100 * ((r - least) / span))));
}

/** Sum of all plugins' points × weights, by feasible node. */
export function plainTotals(c: PlainCluster, pod: Pod, feasible: readonly Node[]): number[] {
  const raw = (rate: Rate) => feasible.map((n) => rate(c, pod, n));
  const points: readonly (readonly [weight: number, points: readonly number[]])[] = [
    [3, share(raw(softTaints)).map((s) => 100 - s)],
    [2, share(raw(liked))],
    [1, raw(free)],
    [2, spreading(c, pod, feasible)],
    [2, between(raw(company))],
    [1, raw(balance)],
    [1, raw(images)],
  ];
  return feasible.map((_, i) => points.reduce((sum, [weight, p]) => sum + weight * p[i]!, 0));
}
