import type { Decision } from '../engine/scheduler/Decision.ts';
import type { PluginStatus } from '../engine/scheduler/framework/PluginStatus.ts';
import type { Counterfactual } from '../engine/scheduler/why/counterfactuals.ts';
import type {
  CpuAndMemory,
  Finding,
  PodRef,
  Room,
  ScoreFacts,
} from '../engine/scheduler/why/Finding.ts';
import type { PlacementRules } from './placementRules.ts';

/** Decisions within this time after the first are shown together, µs. */
export const BATCH_US = 1_000_000;

/** From this number of nodes on, they are grouped by reason. */
export const GROUPED_NODES_MIN = 10;

/** Selects a Pod's decision: its last one, or the one of a story's hop. */
export interface SchedulingQuestion {
  /** `default/web` */
  readonly key: string;
  /** When the hop's decision was made, µs. The decisions that follow it are read too. */
  readonly hopAt?: number;
}

/** A Pod with the name of its workload. */
export interface ShownPod extends PodRef {
  readonly workload: string;
}

/** A node at the moment of a decision. Facts that cannot be read any more are left out. */
export interface NodeAtDecision {
  readonly name: string;
  readonly controlPlane: boolean;
  readonly refusal?: { readonly status: PluginStatus; readonly finding: Finding<ShownPod> };
  /** This and `facts` are set for the best nodes that fit. */
  readonly room?: Room<ShownPod>;
  readonly facts?: ScoreFacts<ShownPod>;
}

/** A claim whose volume is a disk on one node. */
export interface ClaimedDisk {
  readonly claim: string;
  readonly node: string;
}

/** A decision with the facts that it was made from. */
export interface DecisionView extends PlacementRules {
  readonly pod: ShownPod;
  readonly uid: string;
  /** The machine of the scheduler that holds the Lease. */
  readonly scheduler: string;
  readonly nodes: readonly NodeAtDecision[];
  /** Undefined for a Pod that a gate keeps out of the queue. */
  readonly decision: Decision | undefined;
  readonly requests: CpuAndMemory;
  /** Paths of the Pod's requests and preferences. */
  readonly scoredFields: readonly string[];
  /** The node labels that the Pod's topology spread constraints name. */
  readonly spreadKeys: readonly string[];
  /** The Pod's profile does not prefer empty nodes. */
  readonly packs: boolean;
  /** The Pods that are preempted for it. */
  readonly victims: readonly ShownPod[];
  /** The local disks of the Pod's claims, if it has any. */
  readonly disks?: readonly ClaimedDisk[];
}

/** A Pod and the node that was chosen for it. */
export interface Assignment {
  readonly pod: ShownPod;
  readonly node: string;
}

/** The result of `scheduling`. */
export interface SchedulingAnswer {
  readonly first: DecisionView;
  /** The next decision for a Pod of the same controller. */
  readonly second?: DecisionView;
  /** All Pods that are placed after the first, `second` included, with the command that led to each. */
  readonly later: readonly (Assignment & { readonly root: number })[];
  /** The number of Pods that wait for the same reasons, this one included; 0 if it has a node. */
  readonly waiting: number;
  /** Changes after which the waiting Pod fits, and the Pod that they refer to. */
  readonly help?: { readonly pod: unknown; readonly changes: readonly Counterfactual[] };
}

/** Returns the indices of a decision's feasible nodes: the winner's first, then by total. */
export function rankingOf({ feasible, total, node }: Decision): number[] {
  const rank = (i: number): number => (feasible[i] === node ? Infinity : total[i]!);
  return [...feasible.keys()].sort((i, j) => rank(j) - rank(i));
}
