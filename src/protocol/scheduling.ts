import type { Decision } from '../engine/scheduler/Decision.ts';
import type { PluginStatus } from '../engine/scheduler/framework/PluginStatus.ts';
import type { Counterfactual } from '../engine/scheduler/why/counterfactuals.ts';
import type { Finding, PodRef, Room } from '../engine/scheduler/why/Finding.ts';

/** Decisions within this time after the first are shown together, µs. */
export const BATCH_US = 1_000_000;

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
  /** Set for a node that fits. */
  readonly room?: Room<ShownPod>;
}

/** A decision with the facts that it was made from. */
export interface DecisionView {
  readonly pod: ShownPod;
  readonly uid: string;
  /** The machine of the scheduler that holds the Lease. */
  readonly scheduler: string;
  readonly nodes: readonly NodeAtDecision[];
  /** Undefined for a Pod that a gate keeps out of the queue. */
  readonly decision: Decision | undefined;
  /** Paths of the Pod's requests. */
  readonly requestFields: readonly string[];
  /** The Pods that are preempted for it. */
  readonly victims: readonly ShownPod[];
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
  /** All Pods that are placed after the first, `second` included. */
  readonly later: readonly Assignment[];
  /** The number of Pods that wait for the same reasons, this one included; 0 if it has a node. */
  readonly waiting: number;
  /** Changes after which the waiting Pod fits, and the Pod that they refer to. */
  readonly help?: { readonly pod: unknown; readonly changes: readonly Counterfactual[] };
}
