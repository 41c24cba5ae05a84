import type { Effects } from '../../../protocol/effects.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { can } from '../stores/permissions.ts';

/** Returns the effects of an action, unless it only prepared a lesson. Their marks could give away a solution. */
export function withoutSetUp(effects: Effects | undefined): Effects | undefined {
  const start = can('ownCluster') ? 0 : (readCluster().past?.from ?? 0);
  return effects && effects.at >= start ? effects : undefined;
}
