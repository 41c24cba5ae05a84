import { expect, it } from 'vitest';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { workerMachine } from '../api/machines.ts';
import type { ApiRequest } from '../api/Request.ts';
import type { ClusterSize } from '../Cluster.ts';
import { Cluster } from '../Cluster.ts';
import { MINUTE, MS, SECOND } from '../sim/time.ts';

const QUOTA = { metadata: { name: 'none' }, spec: { hard: { pods: '0' } } };

function booted(controlPlanes: number, workers: ClusterSize['workers']): Cluster {
  const c = new Cluster({ seed: 3, controlPlanes, workers });
  c.boot();
  c.sim.runUntil(c.sim.now + 10 * SECOND);
  return c;
}

function ask(c: Cluster, method: string, path: string, body?: object): KubeObject {
  const { response } = c.kubectl.ask({ method, path, ...(body && { body }) } as ApiRequest);
  expect(response.code).toBeLessThan(300);
  return response.body as KubeObject;
}

function replicaSet(replicas: number): object {
  const labels = { app: 'web' };
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27' }] };
  const template = { metadata: { labels }, spec };
  return {
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
}

/** Returns the requests that made Pods, as the trace has them. */
function creations(c: Cluster, namespace: string) {
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const rows = c.sim.trace.caused(0).filter((r) => r.kind === 'request');
  return rows.filter((r) => r.verb === 'POST' && r.object === path);
}

it('[CM1] [SQ6] only the leading controller-manager watches; only the leading scheduler has a cache', () => {
  const c = booted(3, 1);
  const clients = new Set<number>();
  for (const a of c.apiServers) {
    a.apiServer.state.watchers.forEach((w) => void clients.add(w.client));
  }
  expect(c.controllerManagers.filter((m) => clients.has(m.id))).toHaveLength(1);
  expect(c.controllerManagers.find((m) => clients.has(m.id))!.elector.leading).toBe(true);
  const nodes = c.schedulers.map((s) => s.scheduler.cache.nodes.length);
  expect(nodes.filter((n) => n > 0)).toEqual([4]);
});

it('[CM2] a key whose sync failed comes back after 5 ms, doubling', () => {
  const c = booted(1, 1);
  ask(c, 'POST', '/api/v1/namespaces', { metadata: { name: 'full' } });
  ask(c, 'POST', '/api/v1/namespaces/full/resourcequotas', QUOTA);
  c.sim.runUntil(c.sim.now + 5 * SECOND);
  ask(c, 'POST', '/apis/apps/v1/namespaces/full/replicasets', replicaSet(1));
  c.sim.runUntil(c.sim.now + 10 * SECOND);
  const times = creations(c, 'full').map((r) => r.at);
  const gaps = times.slice(1).map((t, i) => t - times[i]!);
  // The first failures change the status, whose watch event wakes the key before its time.
  const pauses = gaps.filter((us) => us > 70 * MS).map((us) => Math.round(us / (10 * MS)) * 10);
  expect(pauses.slice(0, 5)).toEqual([80, 160, 320, 640, 1280]);
});

it('[CM3] a controller sends 20 requests a second after the first 30', () => {
  const c = booted(1, 1);
  ask(c, 'POST', '/apis/apps/v1/namespaces/default/replicasets', replicaSet(80));
  c.sim.runUntil(c.sim.now + 10 * SECOND);
  const times = creations(c, 'default').map((r) => r.at);
  expect(times).toHaveLength(80);
  for (const [i, t] of times.entries()) {
    expect(i).toBeLessThanOrEqual(30 + (20 * (t - times[0]!)) / SECOND);
  }
  expect(times.at(-1)! - times[0]!).toBeGreaterThan(2 * SECOND);
});

it('[CM4] makes no Pod twice while its informer does not show the first ones', () => {
  const c = booted(1, 1);
  c.sim.network.set('cp-1', 'cp-1', { latencyUs: 300 * MS });
  ask(c, 'POST', '/apis/apps/v1/namespaces/default/replicasets', replicaSet(7));
  c.sim.runUntil(c.sim.now + 30 * SECOND);
  expect(creations(c, 'default')).toHaveLength(7);
});

it('[CA1] a new namespace gets the ConfigMap kube-root-ca.crt', () => {
  const c = booted(1, 1);
  ask(c, 'POST', '/api/v1/namespaces', { metadata: { name: 'dev' } });
  c.sim.runUntil(c.sim.now + SECOND);
  ask(c, 'GET', '/api/v1/namespaces/dev/configmaps/kube-root-ca.crt');
});

it('[NL2] no node is tainted for eviction while more than half of a zone are lost', () => {
  const inOneZone = [0, 1, 2, 3, 4].map((i) => ({ ...workerMachine(i), labels: {} }));
  const taints = (lost: number): number => {
    const c = booted(1, inOneZone);
    for (let i = 1; i <= lost; i++) c.sim.stop(c.sim.find(`worker-${i}/kubelet`)!, 'kill');
    c.sim.runUntil(c.sim.now + 2 * MINUTE);
    return JSON.stringify(ask(c, 'GET', '/api/v1/nodes')).split('"effect":"NoExecute"').length - 1;
  };
  expect(taints(1)).toBe(1);
  expect(taints(4)).toBe(0);
});
