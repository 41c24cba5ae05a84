// Run with: node --test rollout.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from 'kubarium';

test('a Deployment recovers from the loss of a node', async () => {
  const cluster = await createCluster();
  const ready = async () => {
    const path = '/apis/apps/v1/namespaces/default/deployments/web';
    return (await cluster.request({ path })).body.status.readyReplicas;
  };
  await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await cluster.kubectl('rollout status deployment/web');
  assert.equal(await ready(), 3);

  await cluster.fault({ kind: 'stop', target: 'worker-1', how: 'power' });
  await cluster.advance('1m');
  assert.equal(await ready(), 2);

  // Pods tolerate an unreachable node for five minutes.
  await cluster.advance('6m');
  assert.equal(await ready(), 3);
});
