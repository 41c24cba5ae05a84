import type { Pod } from '../api/core/pod/fields.ts';
import { canonicalQuantity, compareQuantities, quantityValue } from '../api/quantity.ts';
import { containersOf, initContainersOf } from './podSpec.ts';
import { podRequests } from './status/podResources.ts';

/** A resource that a node can run out of. */
export type Starved = 'memory' | 'ephemeral-storage';

/** Default memory use of a process in bytes, when its Pod declares none. */
const USE = 8 * 1024 * 1024;

/** Hard eviction thresholds. Models: pkg/kubelet/eviction/defaults_linux.go */
export const THRESHOLDS: Readonly<Record<Starved, string>> = {
  memory: '100Mi',
  'ephemeral-storage': '10Gi',
};

/** Pods with at least this priority are never evicted by their node. */
const SYSTEM_CRITICAL = 2_000_000_000;

/** Returns a container's memory use: the annotation `fake/memory.<c>`, or a small default. */
function useOf(pod: Pod, container: string): number {
  const declared = pod.metadata?.annotations?.[`fake/memory.${container}`];
  return declared === undefined ? USE : quantityValue(declared);
}

function printed(bytes: number): string {
  const mebi = bytes / (1024 * 1024);
  return canonicalQuantity(Number.isInteger(mebi) ? `${mebi}Mi` : String(bytes)) ?? '0';
}

/**
 * Whether a Pod is critical: admitted even under pressure, and never evicted.
 * Models: kubelet/types IsCriticalPod
 */
export function isCritical(pod: Pod): boolean {
  return (pod.spec?.priority ?? 0) >= SYSTEM_CRITICAL;
}

function memoryOf(pod: Pod): number {
  return containersOf(pod).reduce((n, c) => n + useOf(pod, c.name ?? ''), 0);
}

/**
 * Sorts Pods in eviction order. For memory: Pods above their request first, then lower priority,
 * then the larger excess.
 * Models: pkg/kubelet/eviction/helpers.go rankMemoryPressure, rankDiskPressureFunc
 */
export function rankedForEviction(pods: readonly Pod[], resource: Starved): readonly Pod[] {
  const over = (pod: Pod): number =>
    resource === 'memory'
      ? memoryOf(pod) - quantityValue(podRequests(pod, 'requests')['memory'])
      : 0;
  const all = pods.map((pod) => ({ pod, over: over(pod), priority: pod.spec?.priority ?? 0 }));
  return all
    .toSorted(
      (a, b) =>
        Number(b.over > 0) - Number(a.over > 0) || a.priority - b.priority || b.over - a.over,
    )
    .map((x) => x.pod);
}

/** Models: pkg/kubelet/eviction/helpers.go evictionMessage */
export function evictionMessage(pod: Pod, resource: Starved, available: string): string {
  let text =
    `The node was low on resource: ${resource}. ` +
    `Threshold quantity: ${THRESHOLDS[resource]}, available: ${available}. `;
  if (resource !== 'memory') return text;
  for (const c of [...containersOf(pod), ...initContainersOf(pod)]) {
    const use = printed(useOf(pod, c.name ?? ''));
    const request = c.resources?.requests?.['memory'] ?? '0';
    if (compareQuantities(use, request) <= 0) continue;
    text += `Container ${c.name} was using ${use}, request is ${request}, has larger consumption of ${resource}. `;
  }
  return text;
}
