/** The state of a process: running, its machine powered off, stopped, or cut off from all peers. */
export type Condition = 'up' | 'off' | 'stopped' | 'cut';

/** A member of etcd at one moment. Members refer to each other by index. */
export interface MemberState {
  readonly machine: string;
  readonly isLearner: boolean;
  readonly condition: Condition | 'unstarted' | 'removed';
  readonly role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  readonly term: number;
  /** The member that it considers the leader, or -1. */
  readonly lead: number;
  /** The random length of its election timer and the rest of it, in ticks. */
  readonly timeout: number;
  readonly left: number;
  /** The running voters that it can exchange messages with, itself included. */
  readonly reaches: readonly number[];
}

/**
 * The result of a request for a vote. `lost`: the request did not arrive. `ignored`: the member sent
 * no response. `dropped`: its response did not arrive. `none`: the member has no vote, and was not asked.
 */
export type Reply = 'own' | 'yes' | 'no' | 'lost' | 'ignored' | 'dropped' | 'none';

/** One candidate's requests for pre-votes or for votes. */
export interface Ballot {
  readonly kind: 'pre' | 'vote';
  readonly candidate: number;
  /** The candidate's term; a pre-vote does not raise it. */
  readonly term: number;
  /** Its start, and the arrival of its last message, µs. */
  readonly at: number;
  readonly until: number;
  /** All members before and after the step that began it. */
  readonly before: readonly MemberState[];
  readonly after: readonly MemberState[];
  /** By member. */
  readonly replies: readonly Reply[];
  /** When it made the candidate a real candidate or the leader, µs. */
  readonly wonAt: number | undefined;
}

/** An election of etcd's leader, from the fault that caused it to its result. */
export interface Election {
  readonly quorum: number;
  /** The length of a tick, which is also the interval of heartbeats, µs. */
  readonly tickUs: number;
  /** The time of the fault, µs. */
  readonly from: number;
  readonly before: readonly MemberState[];
  /** Oldest first; at least one. */
  readonly ballots: readonly Ballot[];
  readonly after: readonly MemberState[];
}

/** A cluster after it has lost some machines, and the result of a write to it. */
export interface Loss {
  readonly members: readonly MemberState[];
  readonly committed: boolean;
}

/** A run in which a cluster loses one more machine at each step; the first step has lost none. */
export interface LossRun {
  readonly quorum: number;
  readonly steps: readonly Loss[];
}

/** A Pod that had no node when a scheduler took over. */
export interface WaitingPod {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly workload: string;
  readonly createdAt: number;
  /** The new scheduler has bound it. */
  readonly placed: boolean;
}

/** The move of a Lease to another process. Processes are indexes of `machines`; times are in µs. */
export interface Takeover {
  /** `kube-scheduler` or `kube-controller-manager`. */
  readonly lease: string;
  readonly machines: readonly string[];
  readonly from: number;
  readonly to: number;
  /** The Lease's duration, and the interval of its renewals. */
  readonly durationUs: number;
  readonly renewUs: number;
  /** The old holder's last renewals, oldest first; at least one. */
  readonly renewals: readonly number[];
  /** When the old holder gave the Lease back, if it did. */
  readonly releasedAt: number | undefined;
  /** The standbys' reads of the Lease, oldest first. */
  readonly looks: readonly { readonly by: number; readonly at: number }[];
  readonly takenAt: number;
  /** The processes at the last renewal, once the next was overdue, and at the takeover. */
  readonly conditions: Readonly<Record<'before' | 'during' | 'after', readonly Condition[]>>;
  readonly waiting: readonly WaitingPod[];
}

/** Takeovers within this time after the first belong to one fault, µs. */
export const TAKEOVER_SPAN_US = 12e6;

/** An election is followed for this time at most, µs. */
export const ELECTION_SPAN_US = 30e6;
