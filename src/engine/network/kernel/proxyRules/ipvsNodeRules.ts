import { EMPTY_KERNEL } from '../../rules/iptables/IptablesKernel.ts';
import { ipvsData } from '../../rules/ipvs/IpvsData.ts';
import type { ProxyConfig } from '../../rules/model/ProxyConfig.ts';
import type { Leftover, NodeRules } from '../NodeRules.ts';
import { configKey } from './configKey.ts';
import type { ProxyModel } from '../../rules/model/ProxyModel.ts';

const CLEAN: Leftover = { tables: EMPTY_KERNEL };

const made = new WeakMap<ProxyModel, WeakMap<Leftover, Map<string, NodeRules>>>();

/**
 * Returns a kernel's rules after a sync in the ipvs mode. Node ports and hairpin entries differ by
 * node.
 */
export function ipvsNodeRules(
  m: ProxyModel,
  config: ProxyConfig,
  left: Leftover | null,
): NodeRules {
  const before = left ?? CLEAN;
  let byLeft = made.get(m);
  if (!byLeft) made.set(m, (byLeft = new WeakMap()));
  let known = byLeft.get(before);
  if (!known) byLeft.set(before, (known = new Map()));
  const key = `${config.nodeName} ${config.ipvsScheduler} ${configKey(m, config)}`;
  let rules = known.get(key);
  if (rules) return rules;
  rules = { mode: 'ipvs', ipvs: ipvsData(m.ports, config, 'IPv4', before.tables) };
  known.set(key, rules);
  return rules;
}
