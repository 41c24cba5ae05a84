// Run with: npx vitest run operator
import type { Cluster } from 'kubarium';
import { createCluster } from 'kubarium';
import { expect, test } from 'vitest';

interface Namespace {
  metadata: { name: string };
}

/** The operator under test: gives each namespace with the label `team` a quota of two Pods. */
function startOperator(cluster: Cluster) {
  return cluster.watch<Namespace>('/api/v1/namespaces?labelSelector=team', async (event) => {
    if (event.type !== 'ADDED') return;
    await cluster.apply({
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'team', namespace: event.object.metadata.name },
      spec: { hard: { pods: '2' } },
    });
  });
}

test('a team gets at most two Pods', { timeout: 60_000 }, async () => {
  const cluster = await createCluster();
  await startOperator(cluster);
  await cluster.kubectl('create namespace shop');
  await cluster.kubectl('label namespace shop team=blue');
  await cluster.advance('5s');

  await cluster.kubectl('-n shop create deployment web --image=nginx:1.27 --replicas=5');
  await cluster.advance('30s');
  expect((await cluster.kubectl('-n shop get deployment web')).stdout).toContain('2/5');
});
