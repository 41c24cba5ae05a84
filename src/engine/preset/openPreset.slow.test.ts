import { beforeEach, describe, expect, it } from 'vitest';
import type { Deployment } from '../api/apps/deployment/fields.ts';
import type { Fault } from '../api/ClusterCommand.ts';
import type { ClusterConfig, Preset } from '../api/ClusterConfig.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { controlPlaneMachine } from '../api/machines.ts';
import { checkSharing } from '../checkers/checkSharing.ts';
import { ClusterChecker } from '../checkers/ClusterChecker.ts';
import { Cluster } from '../Cluster.ts';
import { firstRules } from '../network/kernel/proxyRules/sourceRules.ts';
import { judgeAtNode } from '../network/netfilter/judgeAtNode.ts';
import type { HookPacket, Netfilter } from '../network/netfilter/Netfilter.ts';
import { netfilterOf } from '../network/netfilter/netfilterOf.ts';
import { PMap } from '../sim/PMap.ts';
import { SECOND } from '../sim/time.ts';
import { openPreset } from './openPreset.ts';
import { post } from './Sample.ts';
import { manifestsOf, placesOf, workloadsOf } from './workloads.ts';

const PRESET: Preset = { nodes: 3, pods: 9, services: 3, probes: true };

function configOf(preset: Preset): ClusterConfig {
  return { seed: 4, controlPlanes: [controlPlaneMachine(0)], workers: [], addons: true, preset };
}

const c = openPreset(configOf(PRESET));
const start = c.save();

function run(seconds: number, { sim } = c): void {
  sim.runUntil(sim.now + seconds * SECOND);
  expect(sim.faults).toEqual([]);
}

const fault = (f: Fault, cluster = c) => cluster.command({ do: 'fault', fault: f });

const list = (resource: string, namespace = '', cluster = c) =>
  cluster.apiServers[0]!.apiServer.cache.list(resource, namespace);

function rollOut(cluster = c): void {
  cluster.command({
    do: 'request',
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { template: { metadata: { labels: { version: '2' } } } } },
  });
}

function exec(pod: Pod, script: string): string {
  const path = `/api/v1/namespaces/${pod.metadata!.namespace}/pods/${pod.metadata!.name}/exec`;
  const query = { command: ['sh', '-c', script] };
  return JSON.stringify(
    c.kubectl.ask({ method: 'POST', path, query, headers: { upgrade: 'websocket' } }).response.body,
  );
}

const WORKLOADS = ['pods', 'deployments', 'replicasets', 'services', 'endpoints', 'endpointslices'];

/** Uids and container ids, times, addresses, placement, and suffixes of generated names. */
const RANDOM = /[\da-f-]{36,}|2026-[^"]+|10\.[\d.]+|worker-\d|zone-\w|-[b-df-hj-np-tv-z\d]{5}\b/g;

function objectsOf(cluster: Cluster, resource: string): unknown[] {
  // The controller-manager of a preset has a wider range for Pods.
  return list(resource, '', cluster)
    .filter((o) => !/^(coredns|kube-dns|cp-1|kube-controller-manager-)/.test(o.metadata!.name!))
    .map((o) => {
      // These depend on the order in which Pods became ready.
      const timing = resource.startsWith('endpoint') && { generation: 0, annotations: {} };
      return JSON.stringify({
        ...o,
        metadata: { ...o.metadata, resourceVersion: '', ...timing },
      }).replaceAll(RANDOM, '*');
    })
    .sort()
    .map((text): unknown => JSON.parse(text));
}

function mapSizes(cluster: Cluster, machine: string): string[] {
  return cluster
    .actorsOn(machine)
    .flatMap((a) =>
      [...a.parts]
        .filter(([name]) => name !== 'events')
        .flatMap(([name, { state }]) =>
          Object.entries(state).flatMap(([field, v]) =>
            v instanceof PMap ? `${a.name} ${a.up} ${name}.${field} ${v.size}` : [],
          ),
        ),
    );
}

/** Returns the versions of all workload objects except mirror Pods, which count restarts. */
function versions(cluster = c): string[] {
  return [...WORKLOADS, 'daemonsets']
    .flatMap((r) => list(r, '', cluster))
    .map(({ kind, metadata }) => `${kind} ${metadata!.name} ${metadata!.resourceVersion}`)
    .filter((line) => !line.includes('-cp-1 '));
}

beforeEach(() => void c.load(start));

describe('a preset', () => {
  it('[LG1] equals a cluster that was brought up through the API', () => {
    const plain = new Cluster({ seed: 4, controlPlanes: 1, workers: 0, addons: true });
    plain.boot();
    for (let i = 0; i < PRESET.nodes; i++) plain.command({ do: 'addWorker' });
    post(plain, { path: '/api/v1/namespaces', body: { metadata: { name: 'team-0' } } });
    for (const workload of workloadsOf(PRESET)) {
      run(5, plain);
      for (const request of manifestsOf(workload, true)) post(plain, request);
    }
    run(30, plain);
    for (const resource of [...WORKLOADS, 'daemonsets', 'nodes', 'leases', 'serviceaccounts']) {
      expect(objectsOf(c, resource), resource).toEqual(objectsOf(plain, resource));
    }
    expect(mapSizes(c, 'worker-2')).toEqual(mapSizes(plain, 'worker-2'));
    expect(JSON.stringify(start)).not.toMatch(/sample-(node|zone|team|app)/);
  });

  it('[LG2] passes the checkers and needs no correction', () => {
    const before = versions();
    const checker = new ClusterChecker(c);
    checker.runToPresent();
    checker.runUntil(c.sim.now + 80 * SECOND);
    fault({ kind: 'restart', target: 'cp-1/kube-controller-manager' });
    fault({ kind: 'restart', target: 'cp-1/kube-apiserver' });
    checker.runUntil(c.sim.now + 30 * SECOND);
    checker.runToPresent();
    expect(c.controllerManagers[0]!.state.working).toBe(true);
    expect(versions()).toEqual(before);
  });

  it('[LG3] runs commands and reaches Services by name', () => {
    const pod = list('pods', 'default')[1] as Pod;
    const output = exec(pod, 'cat /etc/hosts; curl -s app-2.team-0');
    expect(output).toContain(`${pod.status!.podIP}\\t${pod.metadata!.name}`);
    expect(output).toContain('Welcome to nginx');
  });

  it('[LG3] rolls out, gains a worker and replaces the Pods of a lost zone', () => {
    const checker = new ClusterChecker(c);
    c.command({ do: 'addWorker' });
    rollOut();
    checker.runUntil(c.sim.now + 30 * SECOND);
    expect(list('pods', 'default').map((p) => p.metadata!.labels!['version'])).toEqual([
      '2',
      '2',
      '2',
    ]);
    fault({ kind: 'stop', target: 'zone=zone-b', how: 'power' });
    run(400);
    const pods = (list('pods') as Pod[]).filter(
      (p) => !p.metadata!.deletionTimestamp && !p.spec!.hostNetwork,
    );
    expect(new Set(pods.map((p) => p.spec!.nodeName))).toEqual(
      new Set(['cp-1', 'worker-1', 'worker-3', 'worker-4']),
    );
    expect(new Set(pods.map((p) => p.status!.podIP)).size).toBe(PRESET.pods + 2);
    for (const d of list('deployments') as Deployment[])
      expect(d.status!.readyReplicas).toBe(d.spec!.replicas);
  });

  it('[LG4] has the same hashes without sharing and from a keyframe', () => {
    const live = (cluster: Cluster): string => {
      rollOut(cluster);
      fault({ kind: 'restart', target: 'worker-3', how: 'power' }, cluster);
      run(15, cluster);
      return cluster.sim.hash();
    };
    const hashes: string[] = [];
    checkSharing(() => {
      hashes.push(live(openPreset(c.config)));
      return hashes.slice(-1);
    });
    expect(live(c)).toBe(hashes[0]);
  });

  it.each(['iptables', 'nftables', 'ipvs'] as const)(
    '[LG5] judges packets as all rules of %s do',
    (mode) => {
      const path = '/api/v1/namespaces/default/services';
      const ports = [{ port: 80, nodePort: 30_080 }];
      post(c, { path, body: { metadata: { name: 'empty' }, spec: { ports: [{ port: 80 }] } } });
      post(c, {
        path,
        body: {
          metadata: { name: 'open' },
          spec: { type: 'NodePort', selector: { app: 'web' }, ports },
        },
      });
      c.command({ do: 'proxyMode', mode, scheduler: 'sh' });
      run(4);
      const { kernel } = c.kernels[1]!;
      const source = kernel.state.source!;
      expect(source.mode).toBe(mode);
      const whole = netfilterOf(firstRules(source, Infinity), kernel.balancer);
      const { ip } = c.machines[1]!;
      const env = { ...kernel.env((a) => a === ip, ip), chance: () => true };
      const targets = source.services.map(
        (s) => [s.spec!.clusterIP!, s.spec!.ports![0]!.port!] as const,
      );
      for (const [dst, dport] of [...targets, [ip, 30_080], ['10.128.2.2', 80]] as const) {
        const packet: HookPacket = {
          protocol: 'tcp',
          src: '10.128.1.2',
          sport: 40_000,
          dst,
          dport,
          inInterface: 'cni0',
          mark: 0,
          state: 'NEW',
          dnat: false,
        };
        const judge = (n: Netfilter) => {
          const { steps, ...verdict } = judgeAtNode(n, packet, env);
          return { ...verdict, walked: mode === 'ipvs' ? undefined : steps[0]!.result.walked };
        };
        expect(judge(kernel.netfilterFor(packet)), dst).toEqual(judge(whole));
      }
    },
  );

  it('[LG3] answers health checks with the number of local endpoints', () => {
    const local = {
      type: 'LoadBalancer',
      externalTrafficPolicy: 'Local',
      healthCheckNodePort: 30_999,
    };
    const spec = { ...local, selector: { app: 'web' }, ports: [{ port: 80 }] };
    post(c, {
      path: '/api/v1/namespaces/default/services',
      body: { metadata: { name: 'lb' }, spec },
    });
    run(4);
    const answers = c.proxies.map((p) => p.proxier.health.answer(30_999, '/')!);
    expect(answers.map((a) => a.status)).toEqual([503, 200, 200, 200]);
    expect(JSON.parse(answers[1]!.body)).toMatchObject({ localEndpoints: 1 });
  });

  it('[LG6] keeps one tree of EndpointSlices for all nodes', () => {
    fault({ kind: 'restart', target: 'worker-3', how: 'power' });
    rollOut();
    run(30);
    fault({ kind: 'restart', target: 'cp-1/kube-apiserver' });
    run(10);
    const trees = c.proxies.map((p) =>
      (p.parts.get('slices')!.state['store'] as PMap<string, unknown>).snap(),
    );
    expect([...new Set(trees)].map((t) => t.size)).toEqual([PRESET.services + 2]);
  });

  it('[LG2] [EP2] has 1,000 addresses in the Endpoints of a larger Service, and all in its slices', () => {
    const large = openPreset(configOf({ nodes: 11, pods: 1050, services: 1 }));
    const before = versions(large);
    fault({ kind: 'restart', target: 'cp-1/kube-controller-manager' }, large);
    fault({ kind: 'restart', target: 'worker-1/kubelet' }, large);
    run(25, large);
    expect(versions(large)).toEqual(before);
    expect(large.kubelets[1]!.kubelet.workers.state.workers.size).toBe(98);
    expect(list('endpoints', 'default', large)[1]).toMatchObject({
      metadata: { annotations: { 'endpoints.kubernetes.io/over-capacity': 'truncated' } },
      subsets: [{ addresses: expect.objectContaining({ length: 1000 }) as unknown }],
    });
    const [gone] = list('pods', 'default', large);
    large.command({
      do: 'request',
      method: 'DELETE',
      path: `/api/v1/namespaces/default/pods/${gone!.metadata!.name}`,
    });
    run(6, large);
    const named = JSON.stringify(list('endpointslices', 'default', large)).match(/web-\w+-\w+/g)!;
    expect(named.sort()).toEqual(list('pods', 'default', large).map((p) => p.metadata!.name));
  });

  it('[LG9] taints a node of a lost zone every 10 s while the others are being marked', () => {
    const large = openPreset(configOf({ nodes: 90, pods: 2700, services: 1 }));
    fault({ kind: 'stop', target: 'zone=zone-b', how: 'power' }, large);
    run(85, large);
    const nodes = list('nodes', '', large).map((n) => JSON.stringify(n));
    expect(nodes.filter((n) => n.includes('NodeStatusUnknown')).length).toBeLessThan(30);
    expect(nodes.filter((n) => n.includes('NoExecute')).length).toBeOneOf([3, 4, 5]);
  });

  it('[LG7] spreads Pods evenly and refuses what exceeds a limit', () => {
    const largest = { nodes: 5000, pods: 150_000, services: 10_000 };
    const replicas = workloadsOf(largest).map((w) => w.replicas);
    expect([replicas[0], replicas.reduce((x, y) => x + y)]).toEqual([3000, 150_000]);
    const counts = Array.from({ length: 5000 }, () => 0);
    for (const { worker, slot } of placesOf(largest)) if (slot === counts[worker]) counts[worker]++;
    expect(new Set(counts)).toEqual(new Set([30]));
    expect(() => openPreset(configOf({ ...largest, nodes: 5001 }))).toThrow('from 1 to 5000');
    expect(() => openPreset(configOf({ ...PRESET, pods: 400 }))).toThrow('from 1 to 324');
    expect(c.refusal({ do: 'proxyMode', mode: 'userspace' })).toContain('not modelled');
    expect(c.refusal({ do: 'fault', fault: { kind: 'stop', target: '*' } })).toContain(
      'stop a zone',
    );
  });
});
