import type { ClusterView } from '../../base/stores/ClusterView.ts';

/** Returns the number of ready CoreDNS Pods; undefined in a cluster without CoreDNS. */
export function readyCoreDns({ objects }: ClusterView): number | undefined {
  return Object.values(objects).find(
    ({ kind, namespace, name }) =>
      name === 'coredns' && kind === 'Deployment' && namespace === 'kube-system',
  )?.ready;
}
