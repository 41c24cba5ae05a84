import type { FieldPath, Remedy } from './problems.ts';

/** `open`: no policy applies. `allowed`: a rule fits. `dropped`: a policy applies and no rule fits. */
export type Passage = 'open' | 'allowed' | 'dropped';

export interface ReachPort {
  /** 0 is any port that no rule names. */
  readonly port: number;
  readonly protocol: 'tcp' | 'udp';
}

/** A row or a column of the matrix. */
export interface ReachParty {
  /** A workload's key, or the role. */
  readonly key: string;
  readonly role: 'workload' | 'controller' | 'gateway' | 'others' | 'dns' | 'outside';
  readonly name: string;
  readonly namespace: string;
  /** `app=api`: the labels that all its Pods have, without generated ones. */
  readonly labels: readonly string[];
  /** The ports on which its Pods listen. */
  readonly ports: readonly ReachPort[];
}

/** Whether a row's Pods may connect to a column's ports. */
export interface ReachCell {
  readonly passage: Passage | 'partly';
  /** How many pass where some do. It is absent where they cannot be counted. */
  readonly share?: {
    readonly passing: number;
    readonly of: number;
    readonly unit: 'ports' | 'senders' | 'receivers' | 'connections';
  };
}

/** Connectivity in a Namespace. Only running Pods count, and only those that listen have a column. */
export interface ReachMatrix {
  readonly rows: readonly ReachParty[];
  readonly columns: readonly ReachParty[];
  /** By row, then by column. */
  readonly cells: readonly (readonly ReachCell[])[];
  /** The number of workloads for which there is no room. */
  readonly omitted: number;
}

/** A cell, by the keys of its row and column. */
export interface ReachPair {
  readonly namespace: string;
  readonly from: string;
  readonly to: string;
}

/** A peer of a rule. Selectors are texts; '' selects all. */
export type ReachPeer =
  | { readonly cidr: string; readonly except: readonly string[] }
  | { readonly pods: string; readonly namespaces?: string };

/** The answer to "May it leave?" or "May it enter?". */
export interface ReachGate {
  readonly passage: Passage;
  /** `self`, `node` and `hostNetwork` are the exemptions from all policies. */
  readonly because:
    | 'unselected'
    | 'self'
    | 'node'
    | 'hostNetwork'
    | 'outside'
    | 'rule'
    | 'noRule'
    | 'peer'
    | 'port';
  /** The names of the policies that the reason is about, and the number of their rules. */
  readonly policies: readonly string[];
  readonly rules: number;
  /** What the rule that fits asks for, or else the rules that do not. Empty lists match all. */
  readonly peers: readonly ReachPeer[];
  readonly ports: readonly string[];
  /** The key of the deciding policy with its deciding fields, and the fields to show around them. */
  readonly lines?: {
    readonly policy: string;
    readonly lit: readonly FieldPath[];
    readonly shown: readonly FieldPath[];
  };
}

/** The connections of a cell that are decided in the same way. */
export interface ReachCase {
  readonly passage: Passage;
  /** The keys of the Pods at both ends. The outside has ranges, and '' for the rest. */
  readonly senders: readonly string[];
  readonly receivers: readonly string[];
  readonly ports: readonly ReachPort[];
  /** One of the connections. */
  readonly example: ReachPort & { readonly pod: string; readonly address: string };
  readonly egress: ReachGate;
  readonly ingress: ReachGate;
  /** Adds a rule for the first direction that drops them. */
  readonly remedy?: Remedy;
}

/** A cell that an Apply would change. `before` is absent if its row or column is new. */
export interface ReachChange {
  readonly from: ReachParty;
  readonly to: ReachParty;
  readonly before?: ReachCell;
  readonly after: ReachCell;
}

export interface ReachChanges {
  readonly namespace: string;
  readonly changes: readonly ReachChange[];
}
