import type { ClusterView } from './ClusterView.ts';

/** Returns why no request to the API can succeed: etcd has no leader, or no API server works. */
export function controlPlaneOutage({ components }: ClusterView): 'etcd' | 'server' | undefined {
  const all = Object.values(components);
  if (!all.some(({ binary, state }) => binary === 'etcd' && state === 'leader')) return 'etcd';
  const serves = all.some(
    ({ binary, state, symptom }) => binary === 'kube-apiserver' && state === 'running' && !symptom,
  );
  return serves ? undefined : 'server';
}
