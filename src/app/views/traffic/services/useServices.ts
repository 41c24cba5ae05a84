import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { SERVICES_MAX } from '../../../../protocol/servicesMax.ts';

function countServices({ totals, objects }: ClusterView): number {
  return totals?.services ?? Object.values(objects).filter((o) => o.kind === 'Service').length;
}

/** Returns the chosen number of Services, and the cluster's own, which is the least. */
export function useServices(): { readonly services: number; readonly own: number } {
  const own = Math.max(1, Math.min(SERVICES_MAX, useCluster(countServices)));
  return { own, services: Math.max(own, useTrafficTab((s) => s.services) ?? own) };
}
