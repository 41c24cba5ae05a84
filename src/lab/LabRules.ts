import type { ProxyConfig } from '../engine/kubeproxy/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../engine/kubeproxy/rules/model/ProxyTracker.ts';
import type { AnyMode } from '../engine/network/latency/firstPacket.ts';
import type { Netfilter, RuleHit } from '../engine/network/netfilter/Netfilter.ts';

/** The input for a mode's rules. */
export interface LabInput {
  readonly config: ProxyConfig;
  /** All Services in the order in which kube-proxy processes them: upstream walks a map. */
  readonly ports: readonly ProxiedPort[];
  /**
   * Those that packets are sent to: only their own chains are written. Nothing leads from one
   * Service into the chains of another.
   */
  readonly served: readonly ProxiedPort[];
}

/** A line of the rules as the mode's tool prints it. */
export interface LabLine {
  readonly text: string;
  /** True for the deciding line. */
  readonly lit: boolean;
}

/** A rule's effect: the id of a page text (`lab.json`, `hop.<id>`) and its parameters. */
export interface LabSaid {
  readonly id:
    | 'list'
    | 'random'
    | 'dnat'
    | 'redirect'
    | 'set'
    | 'server'
    | 'map'
    | 'numgen'
    | 'refused';
  readonly params: Readonly<Record<string, string | number>>;
}

/** The rules of one mode over many Services. */
export interface LabRules {
  readonly mode: AnyMode;
  /** Returns the netfilter after `nth` earlier connections, which matters for round robin. */
  netfilter(nth: number): Netfilter;
  /** Describes a matching rule's effect; undefined for one that only jumps to another chain. */
  said(hit: RuleHit, to: string): LabSaid | undefined;
  /** Returns the matching rule with its neighbours. `asked` is the address, `to` the endpoint. */
  around(hit: RuleHit, asked: string, to: string): readonly LabLine[];
}
