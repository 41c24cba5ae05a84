import { describe, expect, it } from 'vitest';
import { PathWorld } from '../../../tooling/testing/PathWorld.ts';
import type { TrafficFrom } from '../../api/ClusterCommand.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { Dataplane } from '../../api/Dataplane.ts';
import { switchError } from '../../operations/ProxySwitch.ts';

const CLIENT: TrafficFrom = { at: 'pod', name: 'default/client' };
const NODE: TrafficFrom = { at: 'node', name: 'worker-1' };
const OUTSIDE: TrafficFrom = { at: 'outside' };
const SYSTEM = '/apis/apps/v1/namespaces/kube-system';
const DEFAULT = '/api/v1/namespaces/default';

/** A client on worker-1, and a Service `web` with a Pod on each of the other two workers. */
class World extends PathWorld {
  constructor(services: Readonly<Record<string, object>> = {}) {
    super(1);
    this.pod('client', 1);
    this.service('web', [2, 3], { type: 'LoadBalancer' });
    for (const [name, spec] of Object.entries(services))
      this.service(name, [], { selector: { app: 'web' }, ...spec });
    this.run(20);
  }

  /** Runs the clock until a switch has its response, and returns why it was refused. */
  switchTo(mode: Dataplane, meanwhile?: () => void): string | undefined {
    const errors: (string | undefined)[] = [];
    const answered = (_: number, r: Parameters<typeof switchError>[0]) =>
      errors.push(switchError(r));
    this.cluster.kubectl.listener = { answered, streamed: () => {} };
    this.cluster.command({ do: 'proxyMode', mode });
    while (errors.length === 0) {
      meanwhile?.();
      this.run(0.1);
    }
    return errors[0];
  }

  ask(method: string, path: string, body?: object) {
    const headers = { 'content-type': 'application/merge-patch+json' };
    return this.cluster.kubectl.ask({ method, path, body, ...(body && { headers }) }).response;
  }

  addressesOf(name: string) {
    const { spec, status } = this.ask('GET', `${DEFAULT}/services/${name}`).body as Service;
    const onNode = (worker: number) =>
      `${this.cluster.machines[worker]!.ip}:${spec!.ports![0]!.nodePort}`;
    return {
      clusterIP: spec!.clusterIP!,
      balancer: status?.loadBalancer?.ingress?.[0]?.ip ?? '',
      onNode,
    };
  }

  fetch(from: TrafficFrom, host: string) {
    const root = this.start(from, `http://${host}`);
    while (!this.cluster.traffic.result(root)) this.run(0.05);
    const { finding } = this.cluster.traffic.result(root)!;
    return { ...finding, syn: this.flights(root, 'SYN')[0]!, root };
  }

  kernel(worker: number) {
    return this.cluster.kernels[worker]!.kernel;
  }

  get kernels() {
    return this.cluster.kernels.map(({ kernel }) => `${kernel.dataplane} ${kernel.mode}`);
  }
}

function inEbpf(services?: Readonly<Record<string, object>>): World {
  const w = new World(services);
  expect(w.switchTo('ebpf')).toBeUndefined();
  return w;
}

const tenTimes = <T>(get: () => T): Set<T> => new Set(Array.from({ length: 10 }, get));

describe('the programs', () => {
  const w = inEbpf({
    empty: { type: 'NodePort', selector: { app: 'none' } },
    near: { internalTrafficPolicy: 'Local' },
    local: { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
    sticky: { type: 'NodePort', sessionAffinity: 'ClientIP' },
    walled: { type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/30'] },
    zonal: { trafficDistribution: 'PreferSameNode' },
  });
  const web = w.addressesOf('web');

  it('[EB1] translate the socket, so that no packet and no tracked connection has the ClusterIP', () => {
    for (const from of [CLIENT, NODE]) {
      const { outcome, ip, syn } = w.fetch(from, from === CLIENT ? 'web' : web.clusterIP);
      expect([outcome, ip]).toEqual(['ok', web.clusterIP]);
      expect(syn.hops[0]).toMatchObject({ place: 'connect', asked: { ip, port: 80 } });
      expect(syn.hops[0]!.rules.map(({ chain }) => chain)).toEqual([
        'services',
        'services',
        'backends',
      ]);
      expect(new Set(syn.hops.map(({ packet }) => packet.dst))).toEqual(new Set([syn.packet.dst]));
    }
    const tracked = w.kernel(1).conntrack.list(w.cluster.sim.now);
    expect(tracked.length).toBeGreaterThan(2);
    expect(tracked.filter(({ original }) => original.dst.startsWith('10.96.'))).toEqual([]);
    expect(tenTimes(() => w.fetch(CLIENT, 'web').endpoint).size).toBe(2);
  });

  it('[EB2] fail connect() at once without a backend, also under a Local policy, and refuse the outside', () => {
    for (const name of ['empty', 'near']) {
      const { outcome, totalUs, syn } = w.fetch(CLIENT, w.addressesOf(name).clusterIP);
      expect([outcome, syn.end.end, syn.hops.length]).toEqual(['unreachable', 'noBackend', 1]);
      expect(totalUs).toBeLessThan(100);
    }
    expect(w.fetch(OUTSIDE, w.addressesOf('empty').onNode(1)).outcome).toBe('refused');
    expect(w.fetch(OUTSIDE, w.addressesOf('local').onNode(1)).outcome).toBe('refused');
  });

  it('[EB3] translate packets from outside on eth0, and their source only for another node', () => {
    const ways = tenTimes(() => {
      const { outcome, syn } = w.fetch(OUTSIDE, web.onNode(2));
      const atTc = syn.hops.filter(({ place }) => place === 'tc').map(({ what }) => what);
      return `${outcome} ${syn.hops.at(-1)!.machine} ${atTc.join()}`;
    });
    expect(ways).toEqual(new Set(['ok worker-2 DNAT', 'ok worker-3 DNAT,MASQUERADE']));
    const tracked = w.kernel(2).conntrack.list(w.cluster.sim.now);
    expect(tracked.filter(({ original }) => original.dst === w.cluster.machines[2]!.ip)).toEqual(
      [],
    );
    expect(w.fetch(OUTSIDE, web.balancer).outcome).toBe('ok');
    expect(w.fetch(OUTSIDE, w.addressesOf('local').balancer).outcome).toBe('ok');
    expect(w.fetch(OUTSIDE, w.addressesOf('walled').balancer).outcome).toBe('timeout');
  });

  it("[EB4] let the client's own node serve a node port, without the rules for the outside", () => {
    const local = w.addressesOf('local');
    const hosts = [
      local.onNode(1),
      local.onNode(2),
      local.balancer,
      w.addressesOf('walled').balancer,
    ];
    for (const host of hosts) {
      const { outcome, syn } = w.fetch(CLIENT, host);
      expect([host, outcome, syn.hops[0]!.place]).toEqual([host, 'ok', 'connect']);
    }
    const loopback = local.onNode(1).replace(/.*:/, '127.0.0.1:');
    expect([NODE, CLIENT].map((from) => w.fetch(from, loopback).outcome)).toEqual([
      'ok',
      'refused',
    ]);
  });

  it('[EB5] keep a client with affinity at its backend, and ignore trafficDistribution', () => {
    expect(tenTimes(() => w.fetch(CLIENT, 'sticky').endpoint).size).toBe(1);
    const sticky = w.addressesOf('sticky').onNode(1);
    expect(tenTimes(() => w.fetch(OUTSIDE, sticky).endpoint).size).toBe(1);
    const zonal = w.addressesOf('zonal').clusterIP;
    expect(tenTimes(() => w.fetch({ at: 'node', name: 'worker-2' }, zonal).endpoint).size).toBe(2);
  });

  it('[EB6] answer health checks by their local backends', () => {
    const { spec } = w.ask('GET', `${DEFAULT}/services/local`).body as Service;
    const check = (n: number) =>
      w.fetch(OUTSIDE, `${w.cluster.machines[n]!.ip}:${spec!.healthCheckNodePort}`);
    expect([1, 2].map((n) => check(n).response?.status)).toEqual([503, 200]);
  });

  it('[EB7] work across a VXLAN tunnel, and leave NetworkPolicies in force', () => {
    w.cluster.command({ do: 'podNetwork', backend: 'vxlan' });
    const outcomes = [
      [CLIENT, 'web'],
      [NODE, web.clusterIP],
      [OUTSIDE, web.onNode(1)],
    ] as const;
    expect(outcomes.map(([from, host]) => w.fetch(from, host).outcome)).toEqual(['ok', 'ok', 'ok']);
    w.deny('web', 'Ingress');
    w.run(3);
    expect(w.fetch(CLIENT, 'web').failure).toMatchObject({ is: 'policy' });
  });
});

describe('the agent', () => {
  it('[EB8] leaves its maps at work when it stops, and they go stale', () => {
    const w = inEbpf();
    w.ask('DELETE', `${SYSTEM}/daemonsets/ebpf-agent`);
    w.run(5);
    w.service('late', [], { selector: { app: 'web' } });
    w.run(5);
    expect(w.fetch(CLIENT, 'web').outcome).toBe('ok');
    const { outcome, syn } = w.fetch(CLIENT, 'late');
    expect([outcome, syn.packet.dst]).toEqual(['timeout', w.addressesOf('late').clusterIP]);
    expect(w.switchTo('ebpf')).toBeUndefined();
    expect(w.fetch(CLIENT, 'late').outcome).toBe('ok');
  });

  it("[EB9] needs the API server's own address on a node without rules or maps", () => {
    const w = inEbpf();
    const { body } = w.ask('GET', `${SYSTEM}/daemonsets/ebpf-agent`);
    const [container] = (body as { spec: { template: { spec: { containers: object[] } } } }).spec
      .template.spec.containers;
    const spec = { template: { spec: { containers: [{ ...container, env: [] }] } } };
    w.ask('PATCH', `${SYSTEM}/daemonsets/ebpf-agent`, { spec });
    w.run(30);
    w.cluster.command({
      do: 'fault',
      fault: { kind: 'restart', target: 'worker-1', how: 'power' },
    });
    w.run(90);
    expect([1, 2].map((n) => w.kernel(n).dataplane)).toEqual([undefined, 'ebpf']);
    const pods = w.ask('GET', '/api/v1/namespaces/kube-system/pods').body as { items: Pod[] };
    const failed = pods.items.filter(
      (p) => p.status?.containerStatuses?.[0]?.lastState?.terminated?.exitCode === 1,
    );
    expect(failed.map((p) => `${p.metadata!.generateName}${p.spec!.nodeName}`)).toEqual([
      'ebpf-agent-worker-1',
    ]);
  });
});

describe('[EB10] a switch', () => {
  it('replaces the DaemonSet and what it has left, and fails no request', () => {
    const w = new World();
    const { balancer } = w.addressesOf('web');
    for (const mode of ['ebpf', 'ipvs', 'ebpf', 'nftables', 'ebpf', 'iptables'] as const) {
      const outcomes = new Set<string>();
      const request = () =>
        outcomes.add(w.fetch(CLIENT, 'web').outcome).add(w.fetch(OUTSIDE, balancer).outcome);
      expect(w.switchTo(mode, request)).toBeUndefined();
      expect(new Set(w.kernels)).toEqual(
        new Set([mode === 'ebpf' ? 'ebpf undefined' : `${mode} ${mode}`]),
      );
      expect(request()).toEqual(new Set(['ok']));
      const exists = (name: string) => w.ask('GET', `${SYSTEM}/daemonsets/${name}`).code === 200;
      expect([exists('ebpf-agent'), exists('kube-proxy')]).toEqual([
        mode === 'ebpf',
        mode !== 'ebpf',
      ]);
    }
    expect(w.cluster.sim.faults).toEqual([]);
  });

  it('changes nothing if no agent starts, and catches up with a node that was late', () => {
    const w = new World();
    const fault = (kind: 'stop' | 'start', target: string) =>
      w.cluster.command({ do: 'fault', fault: { kind, target } });
    fault('stop', 'cp-1/kube-scheduler');
    expect(w.switchTo('ebpf')).toMatch(/no Pod of the DaemonSet/);
    expect(new Set(w.kernels)).toEqual(new Set(['iptables iptables']));
    fault('stop', 'worker-3/kubelet');
    fault('start', 'cp-1/kube-scheduler');
    w.run(30);
    expect(w.switchTo('ebpf')).toBeUndefined();
    expect(w.kernels.slice(2)).toEqual(['ebpf undefined', 'iptables iptables']);
    fault('start', 'worker-3/kubelet');
    w.run(30);
    expect(new Set(w.kernels)).toEqual(new Set(['ebpf undefined']));
  });
});
