import { LARGE_CLUSTER_ENDPOINTS } from '../../rules/iptables/largeCluster.ts';
import type { IptablesKernel } from '../../rules/iptables/IptablesKernel.ts';
import { FRESH_KERNEL } from '../../rules/iptables/IptablesKernel.ts';
import { applyIptables, syncIptables } from '../../rules/iptables/syncIptables.ts';
import type { ProxyConfig } from '../../rules/model/ProxyConfig.ts';
import type { Leftover, NodeRules } from '../NodeRules.ts';
import { configKey } from './configKey.ts';
import type { ProxyModel } from '../../rules/model/ProxyModel.ts';

const CLEAN: Leftover = { tables: FRESH_KERNEL };

const made = new WeakMap<ProxyModel, WeakMap<Leftover, Map<string, NodeRules>>>();

function tablesOf(m: ProxyModel, config: ProxyConfig, before: IptablesKernel): IptablesKernel {
  const input = {
    config,
    family: 'IPv4' as const,
    ports: m.ports,
    changed: () => true,
    full: true,
    large: m.endpoints > LARGE_CLUSTER_ENDPOINTS,
    cleanUp: true,
  };
  return applyIptables(before, syncIptables(input, before), true);
}

/**
 * Returns a kernel's tables after a sync in the iptables mode; one object for all nodes with the
 * same model. A partial sync has the same result as a full one.
 */
export function iptablesRules(
  m: ProxyModel,
  config: ProxyConfig,
  left: Leftover | null,
): NodeRules {
  const before = left ?? CLEAN;
  let byLeft = made.get(m);
  if (!byLeft) made.set(m, (byLeft = new WeakMap()));
  let byConfig = byLeft.get(before);
  if (!byConfig) byLeft.set(before, (byConfig = new Map()));
  const key = configKey(m, config);
  let rules = byConfig.get(key);
  if (rules) return rules;
  const tables = tablesOf(m, config, before.tables);
  rules = { mode: 'iptables', tables, ...(before.ipvs ? { left: before.ipvs } : {}) };
  byConfig.set(key, rules);
  return rules;
}
