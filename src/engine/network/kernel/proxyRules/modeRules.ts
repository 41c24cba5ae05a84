import type { KernelMode } from '../../../api/ProxyMode.ts';
import type { ProxyConfig } from '../../rules/model/ProxyConfig.ts';
import type { Leftover, NodeRules } from '../NodeRules.ts';
import { iptablesRules } from './iptablesRules.ts';
import { ipvsNodeRules } from './ipvsNodeRules.ts';
import { nftablesRules } from './nftablesRules.ts';
import type { ProxyModel } from '../../rules/model/ProxyModel.ts';

type RulesOf = (m: ProxyModel, c: ProxyConfig, left: Leftover | null) => NodeRules;

/** The functions that generate a node's rules, for the modes that keep no state of their own. */
export const MODE_RULES: Readonly<Record<KernelMode, RulesOf>> = {
  iptables: iptablesRules,
  nftables: nftablesRules,
  ipvs: ipvsNodeRules,
};
