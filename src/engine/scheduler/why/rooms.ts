import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { Resource } from '../framework/Resource.ts';
import type { CpuAndMemory, PodRef, Room } from './Finding.ts';

const HOLDERS_MAX = 3;

/** Returns a reference to a Pod. */
export function podRef({ key, pod }: PodInfo): PodRef {
  return { key, owner: pod.metadata?.ownerReferences?.find((r) => r.controller)?.uid ?? '' };
}

/** Returns the two resources that are scored by default. */
export function cpuAndMemory({ milliCPU, memory }: Resource): CpuAndMemory {
  return { milliCPU, memory };
}

/** Returns an amount in millicores, bytes or units. */
export function amountOf(r: Resource, resource: string): number {
  if (resource === 'cpu') return r.milliCPU;
  if (resource === 'memory') return r.memory;
  return resource === 'ephemeral-storage' ? r.ephemeralStorage : r.scalar(resource);
}

/** Returns a node's amounts of a resource; `pods` is the number of Pods. */
export function roomOf(pod: PodInfo, node: NodeInfo, resource: string): Room {
  if (resource === 'pods') {
    return { resource, has: node.allocatable.pods, taken: node.pods.length, asks: 1, pods: [] };
  }
  const of = (p: PodInfo): number => amountOf(p.requests, resource);
  const holders = node.pods.filter((p) => of(p) > 0).sort((x, y) => of(y) - of(x));
  return {
    resource,
    has: amountOf(node.allocatable, resource),
    taken: amountOf(node.requested, resource),
    asks: of(pod),
    pods: holders.slice(0, HOLDERS_MAX).map(podRef),
  };
}

/** Returns the paths of the fields that request a resource. */
export function requestFields({ pod }: PodInfo, resource: string): string[] {
  return (['initContainers', 'containers'] as const).flatMap((list) =>
    (pod.spec?.[list] ?? []).flatMap((c, i) =>
      c.resources?.requests?.[resource] === undefined
        ? []
        : [`spec.${list}[${i}].resources.requests[${resource}]`],
    ),
  );
}
