import type { ProxyConfig } from '../../rules/model/ProxyConfig.ts';
import type { NftOwn } from '../../rules/nftables/NftData.ts';
import type { NftData } from '../../rules/nftables/NftTable.ts';
import { nftData, nftOwn } from '../../rules/nftables/NftData.ts';
import type { NodeRules } from '../NodeRules.ts';
import { configKey } from './configKey.ts';
import type { ProxyModel } from '../../rules/model/ProxyModel.ts';

interface Made {
  readonly shared: Map<string, NftData>;
  readonly own: Map<string, NftOwn>;
  readonly rules: Map<string, NodeRules>;
}

const made = new WeakMap<ProxyModel, Made>();

/**
 * Returns the table in a node's kernel after a sync of the nftables mode: one for all nodes with
 * the same model, and the few elements that are a node's own.
 */
export function nftablesRules(m: ProxyModel, config: ProxyConfig): NodeRules {
  let known = made.get(m);
  if (!known) made.set(m, (known = { shared: new Map(), own: new Map(), rules: new Map() }));
  const key = configKey(m, config);
  let rules = known.rules.get(config.nodeName + key);
  if (rules) return rules;
  let shared = known.shared.get(key);
  if (!shared) known.shared.set(key, (shared = nftData(m.ports, config, 'IPv4')));
  const own = nftOwn(m.ports, config, 'IPv4');
  rules = { mode: 'nftables', shared, own };
  known.rules.set(config.nodeName + key, rules);
  return rules;
}
