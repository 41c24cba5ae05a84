import { addQuantities } from '../quantity.ts';
import type { PodSpec } from '../core/pod/fields.ts';
import { aggregate } from '../core/pod/podLevelResources.ts';

type Quantities = Readonly<Record<string, string>>;

/**
 * Returns a Pod's total requests or limits: pod-level resources where set, otherwise its
 * containers', plus overhead.
 * Models: component-helpers/resource PodRequests, PodLimits
 */
export function podTotals(spec: PodSpec, of: 'requests' | 'limits'): Quantities {
  const out: Record<string, string> = {
    ...aggregate(spec, (c) => c.resources?.[of]),
    ...spec.resources?.[of],
  };
  for (const [k, q] of Object.entries(spec.overhead ?? {})) {
    if (out[k] !== undefined) out[k] = addQuantities(out[k], q);
    else if (of === 'requests') out[k] = q;
  }
  return out;
}
