import { describe, expect, it } from 'vitest';
import type { ConfigMap } from '../api/core/configmap/fields.ts';
import type { KubeEvent } from '../api/core/event/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { IpvsScheduler } from '../api/ClusterCommand.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { SECOND } from '../sim/time.ts';
import { networked, post, restartInMode } from '../../tooling/testing/networkWorld.ts';
import type { Tuple } from './kernel/Conntrack.ts';
import { reversed } from './kernel/Conntrack.ts';
import { rulesTextOf } from './kernel/rulesText.ts';
import { rulesExplained } from './kernel/rulesExplained.ts';
import type { Flight } from './path/Flight.ts';
import type { Flag } from './path/stateAfter.ts';
import type { Origin } from './path/Walker.ts';
import { Walker } from './path/Walker.ts';

const COSTS = { vethUs: 8, natUs: 9, ruleUs: 0.006 };
const REPLICAS = 4;

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

/** A cluster with a Deployment `web` behind a NodePort Service, in a mode. */
function withWeb(seed: number, mode: ProxyMode, replicas = REPLICAS): Cluster {
  const c = networked(seed);
  const labels = { app: 'web' };
  const container = { name: 'c', image: 'nginx', ports: [{ containerPort: 80 }] };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  post(c, '/apis/apps/v1/namespaces/default/deployments', { metadata: { name: 'web' }, spec });
  post(c, '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector: labels, type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] },
  });
  c.command({ do: 'proxyMode', mode });
  run(c, 15);
  return c;
}

function clusterIP(c: Cluster): string {
  const kv = c.apiServers[0]!.apiServer.state.cache.get('/registry/services/default/web');
  return (kv!.value as Service).spec!.clusterIP!;
}

interface PodAt {
  readonly ip: string;
  readonly machine: string;
}

function podsOf(c: Cluster): readonly PodAt[] {
  const { cache } = c.apiServers[0]!.apiServer.state;
  const keys = cache.keys().filter((k) => k.startsWith('/registry/pods/default/'));
  return keys
    .map((k) => cache.get(k)!.value as Pod)
    .map((p) => ({ ip: p.status!.podIP!, machine: p.spec!.nodeName! }));
}

function fly(c: Cluster, origin: Origin, t: Tuple, flag: Flag): Flight {
  return new Walker(c.fabric, c.sim.prng, c.sim.now, COSTS).fly(origin, t, flag);
}

function tcp(src: string, sport: number, dst: string, dport: number): Tuple {
  return { protocol: 'tcp', src, sport, dst, dport };
}

/** Returns how often each endpoint was reached, from one Pod. */
function reached(c: Cluster, n: number, dst: string, dport: number): readonly number[] {
  const { ip, machine } = podsOf(c)[0]!;
  const counts = new Map<string, number>();
  for (let i = 0; i < n; i++) {
    const f = fly(c, { from: 'pod', machine }, tcp(ip, 40_000 + i, dst, dport), 'open');
    if (f.end.end === 'pod')
      fly(c, { from: 'pod', machine: f.end.machine }, reversed(f.packet), 'close');
    const key = f.end.end === 'pod' ? f.packet.dst : f.end.end;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return [...counts.values()];
}

function patch(c: Cluster, group: string, resource: string, body: object): void {
  const path = `/${group}/namespaces/kube-system/${resource}/kube-proxy`;
  const headers = { 'content-type': 'application/merge-patch+json' };
  expect(c.kubectl.ask({ method: 'PATCH', path, headers, body }).response.code).toBe(200);
}

const MODES = ['iptables', 'nftables', 'ipvs'] as const;

describe.each(MODES)('[PX14] a cluster whose kube-proxies run in mode %s', (mode) => {
  it('reaches every endpoint by ClusterIP and node port', () => {
    const c = withWeb(21, mode);
    const n = 200;
    for (const [dst, port] of [
      [clusterIP(c), 80],
      [c.machines[1]!.ip, 30080],
    ] as const) {
      const counts = reached(c, n, dst, port);
      expect(counts).toHaveLength(REPLICAS);
      for (const k of counts) expect(k).toBeGreaterThan(n / REPLICAS / 3);
    }
  });

  it('refuses a Service without endpoints', () => {
    const c = withWeb(22, mode, 0);
    const machine = c.machines[1]!;
    const t = tcp(machine.ip, 40_000, clusterIP(c), 80);
    expect(fly(c, { from: 'host', machine: machine.name }, t, 'open').end.end).toBe('rejected');
  });

  it('prints its rules, and ends in the same state after a keyframe', () => {
    const c = withWeb(23, mode);
    const text = rulesTextOf(c.kernels[1]!.kernel.state.rules!)
      .map((t) => t.text)
      .join('');
    expect(text).toContain(clusterIP(c));
    const groups = rulesExplained(c.kernels[1]!.kernel.state.rules!);
    expect(groups.length).toBeGreaterThan(10);
    for (const g of groups) {
      for (const l of g.lines) expect([l.text, l.says.id]).not.toEqual([l.text, 'rule.other']);
    }
    const frame = c.save();
    run(c, 20);
    const hash = c.sim.hash();
    c.load(frame);
    run(c, 20);
    expect(c.sim.hash()).toBe(hash);
  });
});

describe('[PX14] modes of one cluster', () => {
  it('ipvs serves endpoints in turn', () => {
    const c = withWeb(24, 'ipvs');
    expect(reached(c, 40, clusterIP(c), 80)).toEqual([10, 10, 10, 10]);
  });

  it('each scheduler of ipvs spreads connections its way', () => {
    const c = withWeb(29, 'ipvs');
    const spread = (scheduler: IpvsScheduler): readonly number[] => {
      c.command({ do: 'proxyMode', mode: 'ipvs', scheduler });
      run(c, 130);
      return reached(c, 40, clusterIP(c), 80);
    };
    for (const s of ['rr', 'wrr', 'lc', 'wlc'] as const) {
      expect([s, ...spread(s)]).toEqual([s, 10, 10, 10, 10]);
    }
    // These ignore closed connections, so the first endpoint always looks idle.
    for (const s of ['sed', 'nq'] as const) expect([s, ...spread(s)]).toEqual([s, 40]);
    // Hashing the client's or the Service's address sends everything to one endpoint.
    for (const s of ['sh', 'dh'] as const) expect([s, ...spread(s)]).toEqual([s, 40]);
    // By the client's address and port.
    expect(spread('mh').length).toBeGreaterThan(1);
  });

  it('a connection lives on while the mode is switched', () => {
    const c = withWeb(25, 'iptables');
    const { ip, machine } = podsOf(c)[0]!;
    const t = tcp(ip, 45_000, clusterIP(c), 80);
    const first = fly(c, { from: 'pod', machine }, t, 'open').packet.dst;
    c.command({ do: 'proxyMode', mode: 'nftables' });
    run(c, 5);
    expect(c.kernels[1]!.kernel.state.rules!.mode).toBe('nftables');
    expect(fly(c, { from: 'pod', machine }, t, 'data').packet.dst).toBe(first);
  });

  it('ipvs leaves its servers behind at a restart in iptables mode, but not in nftables mode', () => {
    const c = withWeb(27, 'ipvs');
    const ip = clusterIP(c);
    const { machine, ip: src } = podsOf(c)[0]!;
    const end = (port: number): string =>
      fly(c, { from: 'pod', machine }, tcp(src, port, ip, 80), 'open').end.end;
    restartInMode(c, 'iptables');
    const path = '/api/v1/namespaces/default/services/web';
    c.kubectl.ask({ method: 'DELETE', path });
    run(c, 5);
    expect(end(41_000)).toBe('pod');
    restartInMode(c, 'nftables');
    expect(end(41_001)).not.toBe('pod');
    restartInMode(c, 'iptables');
    expect(end(41_002)).not.toBe('pod');
  });

  it.each([
    ['iptables', REPLICAS],
    ['ipvs', 1],
  ] as const)(
    '[NW34] %s gives a SYN that its own node drops %i endpoints in turn',
    (mode, count) => {
      const c = withWeb(28, mode);
      post(c, '/api/v1/namespaces/default/pods', {
        metadata: { name: 'client' },
        spec: { containers: [{ name: 'c', image: 'nginx' }] },
      });
      post(c, '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies', {
        metadata: { name: 'deny' },
        spec: { podSelector: {}, policyTypes: ['Egress'] },
      });
      run(c, 8);
      const { machine, ip } = podsOf(c)[0]!;
      const flights = Array.from({ length: 40 }, () =>
        fly(c, { from: 'pod', machine }, tcp(ip, 42_000, clusterIP(c), 80), 'open'),
      );
      const chosen = flights.map(
        (f) => f.hops.findLast((h) => h.packet.dst !== clusterIP(c))?.packet.dst,
      );
      expect(new Set(chosen).size).toBe(count);
      expect(flights.filter((f) => f.end.end !== 'dropped')).toEqual([]);
    },
  );

  it('one node may run in another mode than the rest', () => {
    const c = withWeb(26, 'iptables');
    c.command({ do: 'proxyMode', mode: 'ipvs', machine: 'worker-1' });
    run(c, 5);
    expect(c.kernels.map((k) => k.kernel.state.rules!.mode)).toEqual([
      'iptables',
      'ipvs',
      'iptables',
      'iptables',
    ]);
    expect(c.refusal({ do: 'proxyMode', mode: 'ipvs', machine: 'nobody' })).toBeDefined();
    expect(c.refusal({ do: 'proxyMode', mode: 'kernelspace' as 'ipvs' })).toContain('not modelled');
    expect(c.refusal({ do: 'proxyMode', mode: 'ebpf', machine: 'worker-1' })).toContain('single');
  });

  it('[PX17] are written to the ConfigMap, survive a restart, and yield to a later edit', () => {
    const c = withWeb(28, 'iptables', 1);
    const file = (): string =>
      (c.apiServers[0]!.apiServer.cache.get('configmaps', 'kube-system', 'kube-proxy') as ConfigMap)
        .data!['config.conf']!;
    const modes = () => new Set(c.proxies.map((p) => p.proxier.state.mode));
    const original = file();
    for (const mode of ['userspace', 'ipvs'] as const) {
      c.command({ do: 'proxyMode', mode, scheduler: 'lc' });
      run(c, 1);
      c.command({ do: 'fault', fault: { kind: 'restart', target: 'worker-1', how: 'power' } });
      c.command({
        do: 'fault',
        fault: { kind: 'restart', target: 'worker-2/kube-proxy', how: 'kill' },
      });
      run(c, 40);
      expect(file()).toContain(`mode: "${mode}"`);
      expect(file()).toContain('scheduler: "lc"');
      expect(modes()).toEqual(new Set([mode]));
    }
    patch(c, 'api/v1', 'configmaps', { data: { 'config.conf': original } });
    const template = { metadata: { annotations: { restarted: 'yes' } } };
    patch(c, 'apis/apps/v1', 'daemonsets', { spec: { template } });
    run(c, 60);
    expect(modes()).toEqual(new Set(['iptables']));
  });

  it('[PX17] are read from the ConfigMap when kube-proxy starts anew, and the scheduler of ipvs', () => {
    const c = withWeb(28, 'iptables', 3);
    const configure = (mode: string, scheduler: string): void => {
      const text = `apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nclusterCIDR: 10.244.0.0/16\nipvs:\n  scheduler: ${scheduler}\nmode: "${mode}"\n`;
      patch(c, 'api/v1', 'configmaps', { data: { 'config.conf': text } });
      const annotations = { 'kubectl.kubernetes.io/restartedAt': `${c.sim.now}` };
      const spec = { template: { metadata: { annotations } } };
      patch(c, 'apis/apps/v1', 'daemonsets', { spec });
      // Long enough for tracked attempts to expire, too.
      run(c, 130);
    };
    const modes = (): ReadonlySet<string> =>
      new Set(c.kernels.map((k) => k.kernel.state.rules!.mode));
    configure('ipvs', 'lc');
    expect(modes()).toEqual(new Set(['ipvs']));
    const { cache } = c.apiServers[0]!.apiServer.state;
    const events = cache.keys().filter((k) => k.startsWith('/registry/events/default/worker-1.'));
    const told = events
      .map((k) => cache.get(k)!.value as KubeEvent)
      .filter((e) => e.reportingComponent === 'kube-proxy');
    expect(told.map((e) => [e.type, e.reason, e.action])).toEqual([
      ['Normal', 'Starting', 'StartKubeProxy'],
      ['Warning', 'IPVSDeprecation', 'StartKubeProxy'],
      ['Normal', 'Starting', 'StartKubeProxy'],
    ]);
    expect(told[0]!.involvedObject).toEqual({ apiVersion: 'v1', kind: 'Node', name: 'worker-1' });
    expect(rulesTextOf(c.kernels[1]!.kernel.state.rules!)[0]!.text).toContain(
      `${clusterIP(c)}:80 lc`,
    );
    expect(reached(c, 30, clusterIP(c), 80)).toEqual([10, 10, 10]);
    configure('ipvs', 'sh');
    expect(reached(c, 30, clusterIP(c), 80)).toEqual([30]);
    configure('nftables', '');
    expect(modes()).toEqual(new Set(['nftables']));
  });
});
