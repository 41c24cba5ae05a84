import type { PacketEnd } from '../../protocol/outcome.ts';
import type { RequestFailure } from '../../engine/network/sockets/RequestFailure.ts';

/** How a connection's first packet or a lookup ended. `dns dropped`: by a NetworkPolicy. */
export type CallEnd = PacketEnd | 'resolved' | 'unresolved' | 'dns dropped';

/** A Pod that has made a call, and its workload at that time. Both may be gone. */
export interface Caller {
  readonly pod: string;
  readonly podUid: string;
  readonly workload: string;
  readonly workloadUid: string;
}

/** A Pod's connections to one address, or its lookups of one name, that ended in the same way. */
export interface ObservedCall extends Caller {
  /** The host as the program was given it: a name or an address. */
  readonly host: string;
  /** The full name that DNS answered for; '' without one. */
  readonly name: string;
  /** The destination before any translation; '' and 0 for a lookup. */
  readonly ip: string;
  readonly port: number;
  readonly end: CallEnd;
  /** The address at which the last connection arrived or was dropped. */
  readonly endpoint: string;
  /** The keys of the NetworkPolicies that dropped it. */
  readonly policies: readonly string[];
  /** µs */
  readonly first: number;
  readonly last: number;
  /** No later call of this Pod to this destination ended otherwise. */
  readonly latest: boolean;
}

/** The calls of a container's own command that authorization, DNS or a policy has refused for one reason. */
export interface RefusedCall extends Caller, Pick<ObservedCall, 'host' | 'name' | 'ip' | 'port'> {
  readonly container: string;
  /** The uid of the Pod's controller, which outlasts the Pods of a failed Job. */
  readonly ownerUid: string | undefined;
  readonly failure:
    | Extract<RequestFailure, { is: 'forbidden' | 'policy' }>
    | { readonly is: 'unknownName' };
  /** The key of the workload that a dropped packet was going to. */
  readonly callee: string | undefined;
  /** The first and the last refusal, and the longest time between two, µs. */
  readonly first: number;
  readonly last: number;
  readonly pause: number;
  /** When it was first refused again after the time that a start may take. */
  readonly repeatedAt: number | undefined;
}

/** A request for which an Ingress controller had no rule. */
export interface Unrouted {
  /** Without its port. */
  readonly host: string;
  /** Without its query. */
  readonly path: string;
  /** The client's address. */
  readonly from: string;
}

/** The connections and DNS lookups of Pods so far. */
export interface ObservedCalls {
  /** Increases when a call is new or ends otherwise, and after a seek; not when it repeats. */
  readonly changes: number;
  /** When a Pod's connection was last accepted, µs. */
  readonly acceptedAt: number;
  /** The last request without a rule, until its client or one outside of the Pods finds a rule. */
  readonly lastUnrouted: Unrouted | undefined;
  /** Is replaced whenever it changes. */
  readonly refused: readonly RefusedCall[];
  all(): readonly ObservedCall[];
}
