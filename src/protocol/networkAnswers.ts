import type { Connection } from '../engine/network/kernel/Conntrack.ts';
import type { IpvsTimeouts } from '../engine/network/kernel/IpvsTimeouts.ts';
import type { NodeRules } from '../engine/network/kernel/NodeRules.ts';
import type { Dataplane } from '../engine/api/Dataplane.ts';
import type { IpvsCounters } from '../engine/network/netfilter/IpvsCounters.ts';

/** Rules of a node's kernel. */
export interface RulesAnswer {
  /** `iptables` …, `ebpf` while it has maps, or '' while it has neither rules nor maps. */
  readonly mode: string;
  readonly tables: readonly { readonly table: string; readonly text: string }[];
  /** Number of Services whose rules are left out of `tables` and `change`. */
  readonly omitted: number;
  /** Some of them are of an earlier mode. In ebpf, all of kube-proxy's are. */
  readonly hasLeftovers: boolean;
  /** The program that writes them runs: kube-proxy, or in ebpf the agent. */
  readonly running: boolean;
  readonly fullSyncs: number;
  readonly partialSyncs: number;
  /** Further Services that only the times of `syncs` count. */
  readonly assumedServices: number;
  /** The last syncs, newest first. */
  readonly syncs: readonly SyncSummary[];
  /** What the newest of them changed. */
  readonly change: RulesChange;
  /** New connections by line since the rules were written; a line by its id. */
  readonly matched: Readonly<Record<string, number>>;
  /** The newest of them. */
  readonly judged: readonly JudgedRow[];
}

/** A sync of a kube-proxy or an agent: when it was in force, how long it took, µs, and how much it wrote. */
export interface SyncSummary {
  readonly at: number;
  readonly us: number;
  readonly full: boolean;
  readonly mode: Dataplane;
  /** Services that it was for. */
  readonly services: number;
  /** Lines and bytes of text, and the number of individual calls; absent in a preset cluster. */
  readonly wrote?: { readonly lines: number; readonly bytes: number; readonly calls: number };
}

/** The first lines that a sync removed and added, and their total counts. */
export interface RulesChange {
  readonly removed: readonly string[];
  readonly added: readonly string[];
  readonly removedCount: number;
  readonly addedCount: number;
}

/** A new connection and the lines that it matched. */
export interface JudgedRow {
  /** `10.244.1.2:40000 > 10.96.0.10:53` before and after the rules were applied. */
  readonly asked: string;
  readonly sent: string;
  readonly end: string;
  readonly lines: readonly string[];
  /** The line that decided; '' for none. */
  readonly decided: string;
}

/** A tracked connection. */
export interface ConnectionRow {
  readonly protocol: string;
  readonly state: string;
  /** `namespace/name:port` of the target Service; '' for none. */
  readonly service: string;
  /** `10.244.1.2:40000 > 10.96.0.10:53` in the original and the reply direction. */
  readonly original: string;
  readonly reply: string;
  /** Time until the entry expires. */
  readonly seconds: number;
}

/** The connection table of a node's kernel. */
export interface ConnectionsAnswer {
  readonly rows: readonly ConnectionRow[];
  /** Total number of entries; the rows are the first of them. */
  readonly count: number;
  /** `nf_conntrack_max`, and connections that were dropped because the table was full. */
  readonly max: number;
  readonly dropped: number;
  /** As `conntrack -L` prints the rows. */
  readonly text: string;
}

/** The result of a client program. Its packets are the trace rows of its root. */
export interface TrafficAnswer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
  readonly outcome: string;
  /** The address that it connected to; '' when the name was not found. */
  readonly ip: string;
  /** µs since it began. */
  readonly resolvedUs: number;
  readonly connectedUs: number;
  readonly totalUs: number;
}

/** A rule's explanation: a text of `rules.json` and its parameters. */
export interface SaidOfRule {
  readonly id: string;
  readonly params: Readonly<Record<string, string | number>>;
}

/** A chain, set, map or virtual server with its lines as the kernel's tools print them. */
export interface ExplainedGroup {
  readonly table: string;
  readonly name: string;
  readonly head: SaidOfRule;
  /** kube-proxy has left it beside the eBPF maps. */
  readonly isLeftover?: true;
  readonly lines: readonly {
    readonly id: string;
    readonly text: string;
    readonly says: SaidOfRule;
  }[];
}

/** The tables of a node's kernel, for `iptables`, `ipvsadm`, `ipset` and `conntrack`. */
export interface KernelTables {
  readonly now: number;
  readonly rules: NodeRules | null;
  /** The number of Services whose rules are left out. */
  readonly omitted: number;
  readonly connections: readonly Connection[];
  /** The entries of IPVS, which has its own timeouts. */
  readonly virtualConnections: readonly Connection[];
  readonly ipvsTimeouts: IpvsTimeouts;
  /** By the key of each virtual and each real server. */
  readonly totals: Readonly<Record<string, IpvsCounters>>;
  readonly matched: RulesAnswer['matched'];
  readonly dropsTunnel?: true | undefined;
  /** When session affinity last saw a client, by `list address`. */
  readonly recent: Readonly<Record<string, number>>;
}
