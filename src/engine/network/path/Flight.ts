import type { NameSearch } from '../dns/ResolverConfig.ts';
import type { Tuple } from '../kernel/Conntrack.ts';

/** net.ipv4.ip_default_ttl */
export const DEFAULT_TTL = 64;

/** Why a node does not route a packet: the `what` of its last hop. */
export type RoutingFailure = 'TTL exceeded' | 'ip_forward=0';

/** A rule that a packet matched on its way. */
export interface HopRule {
  readonly table: string;
  readonly chain: string;
  /** Position in its chain, from 0. */
  readonly index: number;
  readonly text: string;
}

/** One step on a packet's path. */
export interface Hop {
  /** µs since it was sent. */
  readonly at: number;
  readonly costUs: number;
  readonly machine: string;
  /** `veth`, `route`, `tunnel`, `wire`, `conntrack`, a hook such as `PREROUTING`, `socket`, or the eBPF programs `connect` and `tc`. */
  readonly place: string;
  /** The action: `DNAT`, `MASQUERADE`, `route`, `ACCEPT`, `REJECT`, `DROP`, `NAT` … */
  readonly what: string;
  /** Addresses after this hop. */
  readonly packet: Tuple;
  /** At `connect`: the Service's address, which the program has asked for and no packet carries. */
  readonly asked?: { readonly ip: string; readonly port: number };
  /** On the wire: the VXLAN packet that carries it. */
  readonly outer?: Tuple;
  /** The time to live after this hop. */
  readonly ttl: number;
  /** Number of rules evaluated. */
  readonly walked: number;
  readonly rules: readonly HopRule[];
}

/** A packet's outcome; each packet has exactly one. */
export type End =
  /** Handed to a Pod's network namespace. */
  | { readonly end: 'pod'; readonly machine: string; readonly uid: string }
  /** Handed to a process of a machine itself. */
  | { readonly end: 'host'; readonly machine: string }
  /** Delivered to the client outside of the cluster that opened the connection. */
  | { readonly end: 'outside' }
  /** A rule refused it with an ICMP error. */
  | { readonly end: 'rejected'; readonly machine: string }
  /** The connect hook found no backend, so it was never sent. */
  | { readonly end: 'noBackend'; readonly machine: string }
  /** A rule, a full connection table or a `RoutingFailure` dropped it. */
  | { readonly end: 'dropped'; readonly machine: string }
  /** No Pod in the node's range has this address, so ARP gets no reply. */
  | { readonly end: 'unreachable'; readonly machine: string }
  /** No machine has this address; the packet is lost on the way out of the cluster. */
  | { readonly end: 'noRoute'; readonly machine: string }
  /** The wire lost it, or the machine has no power. */
  | { readonly end: 'lost'; readonly machine: string };

/** The path of one packet. */
export interface Flight {
  readonly hops: readonly Hop[];
  /** Time from sending to the outcome. */
  readonly us: number;
  readonly end: End;
  /** The addresses on arrival. */
  readonly packet: Tuple;
  /** The addresses at the bridge of the sending Pod, if PREROUTING has changed them there. */
  readonly atBridge?: Tuple | undefined;
}

/** The body of a packet's trace row. Only packets that a command caused have their `payload`. */
export interface RecordedFlight extends Flight {
  readonly payload?: unknown;
  /** The search that a DNS query is part of. */
  readonly search?: NameSearch | undefined;
}
