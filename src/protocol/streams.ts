import type { Dataplane } from '../engine/api/Dataplane.ts';
import type { Outcome } from './outcome.ts';

/** A workload's Pods on one node. */
export interface Stop {
  /** `shop/web`. Is '' for the users outside, whose requests come in at `node`. */
  readonly workload: string;
  /** Is '' if a call was sent to no Pod. */
  readonly node: string;
}

/** Why a request has ended: an HTTP status, what kept it from a Pod, or else its outcome. */
export type EndReason =
  | number
  | 'noEndpoints'
  | 'policy'
  | Exclude<Outcome, 'pending' | 'answered' | 'connected'>;

/** The users' requests that have failed at the end of a stream for the same reason. */
export interface Ending {
  readonly reason: EndReason;
  readonly requests: number;
  /** When the last of them failed, µs. */
  readonly last: number;
}

/** The calls that took the same way. */
export interface Stream {
  readonly from: Stop;
  /** Has no workload if the requests got no further than a node, or failed before a call was sent. */
  readonly to: Stop;
  readonly calls: number;
  /** The caller has chosen the Pod itself, so no rule of kube-proxy had a part. */
  readonly isDirect: boolean;
  readonly endings: readonly Ending[];
}

/** The CPU time of one request that Kubarium has estimated for a workload's image. */
export interface AssumedCost {
  readonly workload: string;
  readonly image: string;
  readonly us: number;
}

/** Where the users' requests of the last ten seconds went, and the calls that they caused. */
export interface Streams {
  readonly now: number;
  /** The requests that have ended. */
  readonly requests: number;
  /** The Pod that sends them, unless they come from outside. */
  readonly client: Stop | undefined;
  /** They pass a load balancer, instead of going to the address of one node. */
  readonly isBalanced: boolean;
  readonly streams: readonly Stream[];
  /** The part of each node's CPU that is in use, 0 to 1. */
  readonly cpu: Readonly<Record<string, number>>;
  /** What the kernel of each node has for Services. A node with nothing is left out. */
  readonly modes: Readonly<Record<string, Dataplane>>;
  /** The requests that wait for CPU time, by the Pod's uid. */
  readonly queues: Readonly<Record<string, number>>;
  /** Is set during a spike, if no workload that it reaches has declared its cost. */
  readonly assumed?: AssumedCost | undefined;
}
