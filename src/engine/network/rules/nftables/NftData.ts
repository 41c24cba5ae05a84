import type { IPFamily } from '../model/ipFamily.ts';
import { PortsInForce } from '../model/PortsInForce.ts';
import type { ProxyConfig } from '../model/ProxyConfig.ts';
import type { ProxiedPort } from '../model/ProxyTracker.ts';
import { NODE_PORT_IPS, nodePortIPElements } from './baseTable.ts';
import { NftablesProxier } from './NftablesProxier.ts';
import type { NftElement, NftRule } from './NftRule.ts';
import type { NftData } from './NftTable.ts';
import { elementKey } from './NftTable.ts';
import { hairpinElements } from './servicePort.ts';

/** Node-specific elements: hairpin endpoints and node port addresses. */
export type NftOwn = Readonly<Record<string, NftElement>>;

/**
 * Returns the table after a proxier's first sync, without node-specific elements, so that nodes
 * with the same Services share it.
 */
export function nftData(
  ports: readonly ProxiedPort[],
  config: ProxyConfig,
  family: IPFamily,
): NftData {
  const proxier = new NftablesProxier({ ...config, nodeName: '' }, family);
  proxier.sync(new PortsInForce().set(ports), 0);
  proxier.table.apply([{ do: 'flushSet', name: NODE_PORT_IPS.name }]);
  return proxier.table.data();
}

/** Returns the elements of one node. */
export function nftOwn(
  ports: readonly ProxiedPort[],
  config: ProxyConfig,
  family: IPFamily,
): NftOwn {
  const own: Record<string, NftElement> = {};
  const add = (e: NftElement): void => void (own[elementKey(e.set, e.key)] = e);
  for (const { port, choice } of ports) hairpinElements(port, choice, config.nodeName).forEach(add);
  nodePortIPElements(config, family).forEach(add);
  return own;
}

/** The lookups that packet processing needs in a table. */
export interface NftLookup {
  rulesOf(chain: string): readonly NftRule[];
  element(set: string, key: string): NftElement | undefined;
  /** Seconds that an affinity set keeps its elements; undefined for another set. */
  timeoutOf(set: string): number | undefined;
}

const NO_RULES: readonly NftRule[] = [];

/** Returns the lookups over a table and a node's own elements. */
export function nftLookup({ chains, sets, elements }: NftData, own: NftOwn = {}): NftLookup {
  return {
    rulesOf: (chain) => chains[chain]?.rules ?? NO_RULES,
    element: (set, key) => own[elementKey(set, key)] ?? elements[elementKey(set, key)],
    timeoutOf: (set) => sets[set]?.timeoutSeconds,
  };
}

/** Returns a table and a node's own elements as one. */
export function wholeTable(shared: NftData, own: NftOwn): NftData {
  return { ...shared, elements: { ...shared.elements, ...own } };
}
