import type { Service } from '../api/core/service/fields.ts';
import type { EndpointSlice } from '../api/discovery/endpointslice/fields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { Informer } from '../client/Informer.ts';
import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import type { ProxyMode } from '../network/kernel/NodeRules.ts';

/**
 * The input of kube-proxy's last sync. In a preset cluster a kernel stores it instead of the rules,
 * of which 10,000 Services have half a million; `sourceRules.ts` generates those that are needed.
 */
export interface RuleSource {
  readonly mode: Exclude<ProxyMode, 'userspace'>;
  readonly config: ProxyConfig;
  readonly zone: string;
  /** In key order; nodes with equal caches share these lists. */
  readonly services: readonly Service[];
  readonly slices: readonly EndpointSlice[];
}

/** The userspace mode needs a socket for each Service on each node. */
export const NO_USERSPACE = 'not modelled: kube-proxy mode userspace in a preset cluster';

const lists = new WeakMap<object, readonly KubeObject[]>();

/** Returns an informer's objects as one frozen list for all informers that share its content. */
export function sharedList<T extends KubeObject>(informer: Informer<T>): readonly T[] {
  const root = informer.state.store.snap();
  let list = lists.get(root);
  if (!list) lists.set(root, (list = Object.freeze(informer.list())));
  return list as readonly T[];
}
