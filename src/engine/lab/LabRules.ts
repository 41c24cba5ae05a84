import type { ProxyMode } from '../api/ProxyMode.ts';
import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import type { Netfilter } from '../network/netfilter/Netfilter.ts';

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

/** The rules of one mode over many Services. */
export interface LabRules {
  readonly mode: ProxyMode;
  readonly netfilter: Netfilter;
}
