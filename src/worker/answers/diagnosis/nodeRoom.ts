import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { matchesNode } from '../../../engine/api/helpers/nodeAffinity.ts';
import { untoleratedTaint } from '../../../engine/api/helpers/tolerates.ts';
import { milliValue } from '../../../engine/api/quantity.ts';
import { isTerminalPhase } from '../../../engine/kubelet/podSpec.ts';
import { podRequests } from '../../../engine/scheduler/framework/podRequests.ts';
import { amountOf as scheduledAmount } from '../../../engine/scheduler/why/rooms.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Source } from '../../read/Internals.ts';
import { BYTES, unitOf } from '../rulings/amounts.ts';

const MI = 2 ** 20;

/** What keeps a Pod from a node. `detail` is a taint's key, or the amount that is missing. */
export interface Obstacle {
  readonly node: string;
  readonly is: 'cordoned' | 'taint' | 'labels' | 'cpu' | 'memory' | 'unknown';
  readonly detail?: string;
}

/** Returns a Pod's request in CPUs, bytes or units. */
export function amountOf(pod: Pod, resource: string): number {
  return scheduledAmount(podRequests(pod).requests, resource) / unitOf(resource);
}

export function amountText(n: number, resource: string): string {
  if (!BYTES.test(resource)) return String(Number(n.toFixed(3)));
  return n < 1024 * MI ? `${Math.floor(n / MI)}Mi` : `${Math.floor((n / 1024 / MI) * 10) / 10}Gi`;
}

/** Returns how much of a resource the Pods of a node have not requested. */
export function freeOn(node: Node, pods: readonly Pod[], resource: string): number {
  return pods
    .filter((pod) => !isTerminalPhase(pod.status?.phase))
    .reduce(
      (left, pod) => left - amountOf(pod, resource),
      milliValue(node.status?.allocatable?.[resource]) / 1000,
    );
}

function obstacleOn(index: ClusterIndex, node: Node, pod: Pod): Obstacle {
  const { spec = {} } = pod;
  const name = node.metadata?.name ?? '';
  const { key } = untoleratedTaint(node.spec?.taints, spec.tolerations) ?? {};
  if (key === 'node.kubernetes.io/unschedulable') return { node: name, is: 'cordoned' };
  if (key !== undefined) return { node: name, is: 'taint', detail: key };
  if (!matchesNode(spec, node)) return { node: name, is: 'labels' };
  for (const is of index.source.gaps?.hides('Pod', '') ? [] : (['cpu', 'memory'] as const)) {
    const wanted = amountOf(pod, is);
    const short = wanted - freeOn(node, index.podsOn(name) as readonly Pod[], is);
    if (wanted > 0 && short >= 1e-4) return { node: name, is, detail: amountText(short, is) };
  }
  return { node: name, is: 'unknown' };
}

/** Returns the first obstacle of each node that the objects show for a Pod; none if they show none at all. */
export function obstacles(source: Source, key: string): readonly Obstacle[] {
  const index = ClusterIndex.of(source);
  const pod = index.objects.get(key) as Pod | undefined;
  const nodes = index.objects.list('nodes') as readonly Node[];
  const all = pod ? nodes.map((node) => obstacleOn(index, node, pod)) : [];
  return all.some(({ is }) => is !== 'unknown') ? all : [];
}
