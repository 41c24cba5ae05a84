import type { Service } from '../../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../../api/discovery/endpointslice/fields.ts';
import type { KernelMode } from '../../../api/ProxyMode.ts';
import type { ProxyConfig } from '../../rules/model/ProxyConfig.ts';

/**
 * The input of kube-proxy's last sync. In a preset cluster a kernel stores it instead of the rules,
 * of which 10,000 Services have half a million; `sourceRules.ts` generates those that are needed.
 */
export interface RuleSource {
  readonly mode: KernelMode;
  readonly config: ProxyConfig;
  readonly zone: string;
  /** In key order; nodes with equal caches share these lists. */
  readonly services: readonly Service[];
  readonly slices: readonly EndpointSlice[];
}
