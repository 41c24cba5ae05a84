import type { RecentList } from './RecentList.ts';

/** Transport protocols that Services support, and ping's, in lower case. */
export type Transport = 'tcp' | 'udp' | 'sctp' | 'icmp';

/**
 * The five places of the kernel at which rules are evaluated.
 * Models: linux/netfilter.h nf_inet_hooks
 */
export type Hook = 'PREROUTING' | 'INPUT' | 'FORWARD' | 'OUTPUT' | 'POSTROUTING';

/** A packet's conntrack state: the first of a connection, or a later one. */
export type CtState = 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID';

/** A packet as a hook sees it. Addresses are written without brackets. */
export interface HookPacket {
  readonly protocol: Transport;
  readonly src: string;
  readonly sport: number;
  readonly dst: string;
  readonly dport: number;
  /** '' for a packet of the node itself. */
  readonly inInterface: string;
  readonly mark: number;
  readonly state: CtState;
  /** True when its connection's destination was translated. */
  readonly dnat: boolean;
}

/** Returns a packet after DNAT. */
export function translated(p: HookPacket, to: NonNullable<HookResult['to']>): HookPacket {
  const { protocol, src, sport, inInterface, mark, state } = p;
  return { protocol, src, sport, dst: to.ip, dport: to.port, inInterface, mark, state, dnat: true };
}

/** Node properties that rules can read besides the packet. */
export interface HookEnv {
  isLocal(ip: string): boolean;
  /** True once in `of` draws. */
  chance(of: number): boolean;
  /** Is given by a cache, which must repeat a scheduler's choice for each packet. The result is compared by identity. */
  schedule?<T>(pick: (sport: number) => T): T;
  /** The node's address on the interface by which a packet came: where REDIRECT leads. */
  readonly redirectTo?: string;
  /** Recent clients of each endpoint, for session affinity. */
  readonly recent: RecentList;
}

/** A matching rule and its position. */
export interface RuleHit {
  /** `nat`, `filter`, or the table name of another mode. */
  readonly table: string;
  readonly chain: string;
  /** Position in the chain, from 0. */
  readonly index: number;
  /** The entry that a map or scheduler chose, shown as a separate line. */
  readonly entry?: { readonly table: string; readonly group: string; readonly key: string };
  /** Formats the rule as its mode writes it. */
  readonly text: () => string;
}

/** The result of a hook. */
export interface HookResult {
  readonly verdict: 'ACCEPT' | 'DROP' | 'REJECT';
  /** The DNAT destination; set for the first packet only. */
  readonly to?: { readonly ip: string; readonly port: number } | undefined;
  /** The match that set the destination. */
  readonly by?: RuleHit | undefined;
  /** The source becomes the node's own address; only of the first packet. */
  readonly masquerade: boolean;
  /** The endpoint is remembered for its client. */
  readonly sticky: boolean;
  readonly mark: number;
  /** Number of rules evaluated, matching or not; determines the hook's cost. */
  readonly walked: number;
  readonly hits: readonly RuleHit[];
  /** A rule compared the destination port. It need not be reported for a new connection. */
  readonly hasReadPort?: boolean;
}

/**
 * The rules that a mode of kube-proxy wrote to a node's kernel; they alone produce a packet's
 * verdict. Immutable; nodes with equal rules share one. Its results depend only on `HookEnv` and the
 * packet, and on the source port only through `HookEnv.schedule`.
 */
export interface Netfilter {
  /** Whether the mode bound an address to the node: packets to it are delivered there. */
  owns?(ip: string): boolean;
  at(hook: Hook, p: HookPacket, env: HookEnv): HookResult;
}
