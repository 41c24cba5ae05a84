/** The role of an etcd member; `stopped` when it is not running, `unstarted` while no machine has its data. */
export type MemberRole = 'leader' | 'follower' | 'candidate' | 'stopped' | 'unstarted';

/** A member's role from a virtual time (µs) until the next entry. */
export interface RoleView {
  readonly from: number;
  readonly role: MemberRole;
  readonly term: number;
}

/** An entry of a member's log as the picture shows it. */
export interface EntryView {
  readonly index: number;
  /** Is 0 when this member does not have the entry. */
  readonly term: number;
  /** A majority has the entry, and this member's commit index includes it. */
  readonly committed: boolean;
  /** The leader has another entry in its place, or will write one there. */
  readonly doomed: boolean;
  /** `put /registry/pods/default/web`, or '' for the empty entry of a new leader. */
  readonly what: string;
}

/** A member of etcd with the end of its log. */
export interface MemberView {
  /** Its ID, and the address at which the others expect it. */
  readonly key: string;
  readonly peerUrl: string;
  /** For an unstarted member, the machine or the host of that address. */
  readonly machine: string;
  readonly role: MemberRole;
  readonly isLearner: boolean;
  readonly term: number;
  readonly commit: number;
  /** The machine it considers the leader, and the one it voted for in this term; or ''. */
  readonly leader: string;
  readonly vote: string;
  /** Ticks of 100 ms without a sign of a leader. */
  readonly silentTicks: number;
  /** The member is partitioned from the others. */
  readonly cutOff: boolean;
  /** One-way latency of its slowest Link to another member, ms. */
  readonly latencyMs: number;
  /** The same indexes for all members. */
  readonly log: readonly EntryView[];
  /** Oldest first. */
  readonly roles: readonly RoleView[];
}

/** A Lease and its remaining validity. */
export interface LeaseView {
  readonly name: string;
  /** Machine or identity that holds it, or ''. */
  readonly holder: string;
  readonly seconds: number;
  /** µs of virtual time. */
  readonly renewedAt: number;
  readonly acquiredAt: number;
}

/** The control plane's internal state: etcd's members and the holders of Leases. */
export interface ControlPlaneView {
  readonly now: number;
  /** The members that have a vote, and how many of them make a majority. */
  readonly voters: number;
  readonly quorum: number;
  /** The same before the number of voters last changed. */
  readonly before: { readonly voters: number; readonly quorum: number } | undefined;
  /** Is empty before `kubeadm init`. */
  readonly members: readonly MemberView[];
  /** The cluster is small enough to replay an election or a takeover on a copy. */
  readonly replayable: boolean;
  /** Writes that wait for a majority, and since when the oldest does. */
  readonly waiting: { readonly count: number; readonly since: number };
  /** kube-scheduler's and kube-controller-manager's. */
  readonly leaders: readonly LeaseView[];
  /** The nodes' heartbeats, the one that expires first at the head. */
  readonly nodes: readonly LeaseView[];
}
