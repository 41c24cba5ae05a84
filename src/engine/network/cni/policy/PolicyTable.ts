import type { Transport } from '../../netfilter/Netfilter.ts';

/** Addresses that a rule names. */
export type PeerSet =
  /** Addresses of the Pods that the selectors matched when the table was written. */
  | { readonly ips: Readonly<Record<string, true>> }
  | { readonly cidr: string; readonly except: readonly string[] };

/** Ports that a rule names, on the packet's destination. */
export type PortMatch =
  | { readonly protocol: Transport; readonly from: number; readonly to: number }
  /** The number of a named port, by Pod address, because it can differ between Pods. */
  | { readonly protocol: Transport; readonly named: Readonly<Record<string, number>> };

/** One `ingress` or `egress` entry; a missing list allows all. */
export interface PolicyRule {
  readonly peers?: readonly PeerSet[];
  readonly ports?: readonly PortMatch[];
}

/** The rules of one NetworkPolicy for one direction. */
export interface PolicyRules {
  /** `namespace/name` */
  readonly policy: string;
  readonly rules: readonly PolicyRule[];
}

/** Policies that select a Pod. An empty list means that it is not isolated in that direction. */
export interface PodPolicies {
  readonly ingress: readonly PolicyRules[];
  readonly egress: readonly PolicyRules[];
}

/**
 * The policies that an agent wrote to a kernel for the node's own Pods, by address. An address that
 * is missing is not isolated. Plain data.
 */
export type PolicyTable = Readonly<Record<string, PodPolicies>>;
