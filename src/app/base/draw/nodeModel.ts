import type { LocalDisk, NodeRow, PodRow } from '../../../protocol/rows.ts';
import { isSystem } from '../stores/isSystem.ts';
import type { Workload } from '../stores/workloads.ts';
import { workloadNamed } from '../stores/workloads.ts';
import type { DrawnNode, DrawnPod } from './things.ts';
import { nodeStateOf } from './things.ts';

export const GIB = 1024 ** 3;
/** What one cell holds. */
export const CELL = { milliCPU: 1000, memory: 2 * GIB } as const;

export type Resources = Readonly<Record<keyof typeof CELL, number>>;

/** A node with the facts that scheduling depends on. Its resources are the allocatable ones. */
export interface NodeModel
  extends DrawnNode, Resources, Pick<NodeRow, 'zone' | 'labels' | 'taints'> {
  readonly isCordoned: boolean;
}

/** What one workload requests of a node. The system Pods share one entry without a workload. */
export interface Share extends Resources {
  readonly workload?: Workload | undefined;
}

export interface DrawnDisk extends LocalDisk {
  readonly name: string;
  /** A Pod that uses its claim. */
  readonly user?: DrawnPod | undefined;
}

/** Matches the taints that repeat a node's role or state, which are drawn already. */
const IMPLIED =
  /^node(?:-role\.kubernetes\.io\/control-plane:|\.kubernetes\.io\/(?:not-ready|unreachable|unschedulable|\w+-pressure):)/;

export function nodeModel(row: NodeRow): NodeModel {
  const taints = row.taints.filter((taint) => !IMPLIED.test(taint));
  return { ...row, state: nodeStateOf(row), taints, isCordoned: !row.schedulable };
}

/** Adds up the requests of Pods by workload, as the scheduler counts them. The system Pods come first. */
export function sharesOf(
  pods: readonly (Resources & Pick<PodRow, 'namespace' | 'workload' | 'hasEnded'>)[],
): Share[] {
  const shares = new Map<string, Share>([['', { milliCPU: 0, memory: 0 }]]);
  for (const { namespace, workload, milliCPU, memory, hasEnded } of pods) {
    if (hasEnded) continue;
    const key = isSystem(namespace) ? '' : `${namespace}/${workload}`;
    const before = shares.get(key);
    shares.set(key, {
      workload: key ? workloadNamed(namespace, workload) : undefined,
      milliCPU: milliCPU + (before?.milliCPU ?? 0),
      memory: memory + (before?.memory ?? 0),
    });
  }
  return [...shares.values()].filter((share) => share.milliCPU + share.memory > 0);
}

export function totalOf(shares: readonly Resources[], resource: keyof Resources): number {
  return shares.reduce((sum, share) => sum + share[resource], 0);
}
