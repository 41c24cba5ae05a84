import type { ScoringStrategy, ShapePoint } from '../../config/pluginArgs.ts';
import type { NodeInfo } from '../../framework/NodeInfo.ts';
import { MAX_NODE_SCORE } from '../../framework/Plugin.ts';
import type { PodInfo } from '../../framework/PodInfo.ts';
import { isScalarResource } from '../../framework/Resource.ts';

/** One resource of a node: allocatable, allocated, and requested including the Pod. */
export interface Allocation {
  readonly allocatable: number;
  readonly allocated: number;
  readonly requested: number;
}

/** Returns millicores for CPU, units for the rest. `real` omits the defaults for empty requests. */
function podAmount(pod: PodInfo, name: string, real: boolean): number {
  if (name === 'cpu') return real ? pod.requests.milliCPU : pod.scoredMilliCPU;
  if (name === 'memory') return real ? pod.requests.memory : pod.scoredMemory;
  if (name === 'ephemeral-storage') return pod.requests.ephemeralStorage;
  return pod.requests.scalar(name);
}

/** Returns all amounts of a Pod that filters and scores read. */
export function requestInputs({ requests, scoredMilliCPU, scoredMemory }: PodInfo): unknown {
  const { milliCPU, memory, ephemeralStorage } = requests;
  const scalars = requests.scalars && [...requests.scalars];
  return { milliCPU, memory, ephemeralStorage, scalars, scoredMilliCPU, scoredMemory };
}

function allocatableOf({ allocatable: has }: NodeInfo, name: string): number {
  if (name === 'cpu') return has.milliCPU;
  if (name === 'memory') return has.memory;
  if (name === 'ephemeral-storage') return has.ephemeralStorage;
  return has.scalar(name);
}

function takenOf(n: NodeInfo, name: string, real: boolean): number {
  if (name === 'cpu') return real ? n.requested.milliCPU : n.nonZeroMilliCPU;
  if (name === 'memory') return real ? n.requested.memory : n.nonZeroMemory;
  if (name === 'ephemeral-storage') return n.requested.ephemeralStorage;
  return n.requested.scalar(name);
}

/**
 * Writes a resource's amounts on a node to `out`, so that scoring thousands of nodes allocates
 * nothing. All are 0 when the resource is ignored.
 * Models: plugins/noderesources/resource_allocation.go calculateNodeAllocatableRequest
 */
export function readAmount(
  out: { -readonly [K in keyof Allocation]: number },
  pod: PodInfo,
  n: NodeInfo,
  { name, real }: { readonly name: string; readonly real: boolean },
): void {
  const asked = podAmount(pod, name, real);
  const absent = asked === 0 && isScalarResource(name);
  out.allocatable = absent ? 0 : allocatableOf(n, name);
  out.allocated = out.allocatable === 0 ? 0 : takenOf(n, name, real);
  out.requested = out.allocatable === 0 ? 0 : out.allocated + asked;
}

/** Returns the amounts of each resource on a node. */
export function requestedOf(
  pod: PodInfo,
  n: NodeInfo,
  resources: readonly string[],
  real: boolean,
): readonly Allocation[] {
  return resources.map((name) => {
    const out = { allocatable: 0, allocated: 0, requested: 0 };
    readAmount(out, pod, n, { name, real });
    return out;
  });
}

/** Whether a Pod requests none of the resources. */
export function asksNothing(pod: PodInfo, resources: readonly string[]): boolean {
  for (let i = 0; i < resources.length; i++)
    if (podAmount(pod, resources[i]!, true) !== 0) return false;
  return true;
}

type Scorer = (pod: PodInfo, node: NodeInfo) => number;

function least({ requested, allocatable }: Allocation): number {
  if (requested > allocatable) return 0;
  return Math.trunc(((allocatable - requested) * MAX_NODE_SCORE) / allocatable);
}

function most({ requested, allocatable }: Allocation): number {
  return Math.trunc((Math.min(requested, allocatable) * MAX_NODE_SCORE) / allocatable);
}

function weightedMean(strategy: ScoringStrategy, of: (a: Allocation) => number): Scorer {
  const resources = strategy.resources.map(({ name, weight }) => ({ name, weight, real: false }));
  const amount = { allocatable: 0, allocated: 0, requested: 0 };
  return (pod, node) => {
    let sum = 0;
    let weight = 0;
    for (let i = 0; i < resources.length; i++) {
      const r = resources[i]!;
      readAmount(amount, pod, node, r);
      if (amount.allocatable === 0) continue;
      sum += of(amount) * r.weight;
      weight += r.weight;
    }
    return weight === 0 ? 0 : Math.trunc(sum / weight);
  };
}

/**
 * Returns a piecewise linear function through the points; constant outside of them.
 * Models: plugins/helper/shape_score.go
 */
function brokenLine(shape: readonly ShapePoint[]): (utilization: number) => number {
  const points = shape.map((p) => ({ at: p.utilization, score: p.score * 10 }));
  return (x) => {
    for (let i = 0; i < points.length; i++) {
      const p = points[i]!;
      if (x > p.at) continue;
      if (i === 0) return p.score;
      const before = points[i - 1]!;
      const rise = (p.score - before.score) * (x - before.at);
      return before.score + Math.trunc(rise / (p.at - before.at));
    }
    return points.at(-1)?.score ?? 0;
  };
}

/** Resources that score 0 do not count. Models: requested_to_capacity_ratio.go */
function ratio(strategy: ScoringStrategy): Scorer {
  const line = brokenLine(strategy.requestedToCapacityRatio?.shape ?? []);
  const amount = { allocatable: 0, allocated: 0, requested: 0 };
  return (pod, node) => {
    let sum = 0;
    let weight = 0;
    for (const r of strategy.resources) {
      readAmount(amount, pod, node, { name: r.name, real: false });
      const { requested, allocatable } = amount;
      if (allocatable === 0) continue;
      const used = requested > allocatable ? 100 : Math.trunc((requested * 100) / allocatable);
      const score = line(used);
      if (score <= 0) continue;
      sum += score * r.weight;
      weight += r.weight;
    }
    return weight === 0 ? 0 : Math.round(sum / weight);
  };
}

/** Returns the score of a strategy. Models: plugins/noderesources/{least,most}_allocated.go */
export function allocationScorer(strategy: ScoringStrategy): Scorer {
  switch (strategy.type) {
    case 'LeastAllocated':
      return weightedMean(strategy, least);
    case 'MostAllocated':
      return weightedMean(strategy, most);
    case 'RequestedToCapacityRatio':
      return ratio(strategy);
  }
}
