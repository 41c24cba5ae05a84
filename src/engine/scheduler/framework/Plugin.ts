import type { ClusterEvent } from './ClusterEvent.ts';
import type { CycleState } from './CycleState.ts';
import type { AssumedVolumes, Listers } from './Listers.ts';
import type { NodeInfo } from './NodeInfo.ts';
import type { PluginStatus, SKIP } from './PluginStatus.ts';
import type { PodInfo } from './PodInfo.ts';
import type { Snapshot } from './Snapshot.ts';

/** Highest score of a node. */
export const MAX_NODE_SCORE = 100;

/** A queueing hint. It gets the old and the new object; one is absent for Add and Delete. */
export type HintFunction = (pod: PodInfo, old: unknown, now: unknown) => boolean;

/**
 * An event that may make a Pod schedulable which this plugin refused. Without a hint every such
 * event does. Models: kube-scheduler types.go ClusterEventWithHint
 */
export interface EventWithHint {
  readonly event: ClusterEvent;
  /** True: Queue. False: QueueSkip. */
  readonly hint?: HintFunction;
}

/** The dependencies of plugins. Models: kube-scheduler framework interface.go Handle */
export interface Handle {
  readonly snapshot: Snapshot;
  readonly listers: Listers;
  readonly assumed: AssumedVolumes;
  /** Whether the Pod with this uid has a preemption in progress. */
  preempting(uid: string): boolean;
}

/** Names of the nodes that a Pod is restricted to. */
interface PreFilterResult {
  readonly nodes: ReadonlySet<string>;
}

/** Success, a restriction, Skip, or a refusal. */
export type PreFilterAnswer = undefined | typeof SKIP | PreFilterResult | PluginStatus;

/** Whether a PreFilter result is a refusal. */
export function isStatus(a: PreFilterAnswer): a is PluginStatus {
  return typeof a === 'object' && 'code' in a;
}

/**
 * A scheduling plugin at its extension points. Stateless between cycles: its data is in the
 * CycleState.
 * Models: kube-scheduler framework interface.go
 */
export interface Plugin {
  readonly name: string;
  /** Refuses a Pod entrance into activeQ. */
  preEnqueue?(pod: PodInfo): PluginStatus | undefined;
  /** Order of activeQ: negative when `a` goes first. */
  less?(a: QueueOrder, b: QueueOrder): number;
  preFilter?(cycle: CycleState, pod: PodInfo): PreFilterAnswer;
  /** PreFilterExtensions: a Pod is put on a node in a dry run. */
  addPod?(cycle: CycleState, pod: PodInfo, added: PodInfo, node: NodeInfo): void;
  /** PreFilterExtensions: a Pod is taken off a node in a dry run. */
  removePod?(cycle: CycleState, pod: PodInfo, removed: PodInfo, node: NodeInfo): void;
  /**
   * Returns, as plain data, everything but the node that `filter` and `score` depend on. Their
   * results are then reused for Pods with equal inputs until the node changes. Absent when they
   * depend on Pods of other nodes.
   */
  inputs?(pod: PodInfo): unknown;
  filter?(cycle: CycleState, pod: PodInfo, node: NodeInfo): PluginStatus | undefined;
  preScore?(
    cycle: CycleState,
    pod: PodInfo,
    nodes: readonly NodeInfo[],
  ): undefined | typeof SKIP | PluginStatus;
  /** Raw score of a feasible node. */
  score?(cycle: CycleState, pod: PodInfo, node: NodeInfo): number;
  /** Whether `score` is known to be 0 on all nodes, so that cycles can share one column. */
  scoresZero?(pod: PodInfo): boolean;
  /** Brings raw scores to 0 … 100, in place. */
  normalize?(cycle: CycleState, pod: PodInfo, scores: number[], nodes: readonly NodeInfo[]): void;
  reserve?(cycle: CycleState, pod: PodInfo, node: string): PluginStatus | undefined;
  unreserve?(cycle: CycleState, pod: PodInfo, node: string): void;
  /** EnqueueExtensions: events that may requeue a Pod that this plugin refused. */
  readonly events?: readonly EventWithHint[];
}

/** The fields that QueueSort compares. */
interface QueueOrder {
  readonly priority: number;
  /** µs of virtual time at which the Pod entered the queue. */
  readonly timestamp: number;
}
