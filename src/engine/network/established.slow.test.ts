import { describe, expect, it } from 'vitest';
import { networked, post } from '../../tooling/testing/networkWorld.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import type { LoadCall } from './load/LoadCall.ts';
import { Walker } from './path/Walker.ts';

const PODS = '/api/v1/namespaces/default/pods';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function pod(c: Cluster, name: string, labels: object, container: object, node: string): void {
  const containers = [{ name: 'c', ...container }];
  post(c, PODS, { metadata: { name, labels }, spec: { nodeName: node, containers } });
}

/** `web-0` … `web-2` behind a Service, with enough keep-alive connections that each has some. */
function underLoad(mode: ProxyMode): Cluster {
  const c = networked(41);
  c.command({ do: 'proxyMode', mode });
  const web = { app: 'web' };
  for (let i = 0; i < 3; i++) pod(c, `web-${i}`, web, { image: 'nginx' }, `worker-${i + 1}`);
  post(c, '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector: web, ports: [{ port: 80 }] },
  });
  run(c, 15);
  const command = ['fortio', 'load', '-qps', '40', '-c', '16', '-t', '60s', 'http://web'];
  pod(c, 'load', {}, { image: 'nicolaka/netshoot', command }, 'worker-1');
  run(c, 15);
  return c;
}

function callsOf(c: Cluster, since = 0): readonly LoadCall[] {
  const all = c.kernels[1]!.loads.state.calls.values();
  return all.filter((x) => x.at >= since);
}

function endpoints(calls: readonly LoadCall[]): ReadonlySet<string> {
  return new Set(calls.map((x) => x.endpoint));
}

/** Returns the endpoint addresses of the client node's established connections to port 80. */
function standing(c: Cluster): readonly string[] {
  const all = c.kernels[1]!.kernel.conntrack.list(c.sim.now);
  const own = all.filter((x) => x.state === 'ESTABLISHED' && x.reply.sport === 80);
  return own.map((x) => x.reply.src);
}

function stored(c: Cluster, key: string): object {
  const kv = c.apiServers[0]!.apiServer.state.cache.get(`/registry/${key}`);
  return (kv!.value as Pod).spec!;
}

/** Removes a Pod from its Service but keeps it running. Returns its address. */
function relabelled(c: Cluster, name: string): string {
  const path = `${PODS}/${name}`;
  const headers = { 'content-type': 'application/merge-patch+json' };
  const body = { metadata: { labels: { app: 'other' } } };
  const { response } = c.kubectl.ask({ method: 'PATCH', path, headers, body });
  return (response.body as Pod).status!.podIP!;
}

describe.each(PROXY_MODES)('[NW31] connections that are kept, mode %s', (mode) => {
  it('go on at their endpoints while the rules change', () => {
    const c = underLoad(mode);
    const before = endpoints(callsOf(c));
    const since = c.sim.now;
    pod(c, 'web-3', { app: 'web' }, { image: 'nginx' }, 'worker-2');
    run(c, 10);
    const calls = callsOf(c, since);
    expect(calls.length).toBeGreaterThan(300);
    expect(calls.every((x) => x.outcome === 'ok')).toBe(true);
    for (const ip of endpoints(calls)) expect(before).toContain(ip);
    expect(new Set(standing(c)).size).toBe(before.size);
  });

  it('outlive the removal of their endpoint from the Service', () => {
    const c = underLoad(mode);
    const since = c.sim.now;
    const gone = relabelled(c, 'web-2');
    run(c, 10);
    const calls = callsOf(c, since);
    expect(calls.every((x) => x.outcome === 'ok')).toBe(true);
    expect(endpoints(calls)).toContain(gone);
    expect(standing(c)).toContain(gone);
  });

  it('end with the process of their endpoint, and are opened anew at another', () => {
    const c = underLoad(mode);
    c.kubectl.ask({ method: 'DELETE', path: `${PODS}/web-2` });
    run(c, 5);
    const since = c.sim.now;
    run(c, 10);
    const calls = callsOf(c);
    expect(calls.every((x) => x.outcome === 'ok')).toBe(true);
    expect(endpoints(callsOf(c, since)).size).toBeLessThan(3);
    expect(new Set(standing(c))).toEqual(endpoints(callsOf(c, since)));
  });

  it('[NW17] outlive a wire that is cut for a moment: what was lost is sent again', () => {
    const c = underLoad(mode);
    const since = c.sim.now;
    const cut = (on: boolean): void => {
      for (const [x, y] of [
        ['worker-1', 'worker-3'],
        ['worker-3', 'worker-1'],
      ] as const) {
        c.sim.network.set(x, y, { cut: on });
      }
    };
    cut(true);
    c.sim.runUntil(c.sim.now + SECOND / 2);
    cut(false);
    run(c, 5);
    const calls = callsOf(c, since);
    expect(calls.every((x) => x.outcome === 'ok')).toBe(true);
    const longest = Math.max(...calls.map((x) => x.us));
    // Sent again after 0.2 s and 0.6 s, if the cut came between two requests.
    expect(longest).toBeGreaterThan(SECOND / 5);
    expect(longest).toBeLessThan(SECOND);
  });

  it('hang when the machine of their endpoint is lost, because the client gets no reset', () => {
    const c = underLoad(mode);
    const since = c.sim.now;
    c.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-3', how: 'power' } });
    run(c, 10);
    const lost = callsOf(c, since).filter((x) => x.outcome !== 'ok');
    expect(new Set(lost.map((x) => x.outcome))).toEqual(new Set(['timeout']));
    expect(lost[0]!.us).toBeGreaterThanOrEqual(3 * SECOND);
  });
});

describe.each(['iptables', 'nftables', 'ipvs'] as const)('[NW34] mode %s', (mode) => {
  it('an unanswered connection attempt stays at its endpoint, also when that is removed', () => {
    const c = networked(42);
    c.command({ do: 'proxyMode', mode });
    pod(c, 'web-0', { app: 'web' }, { image: 'nginx' }, 'worker-3');
    const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
    post(c, '/api/v1/namespaces/default/services', { metadata: { name: 'web' }, spec });
    run(c, 15);
    c.command({ do: 'fault', fault: { kind: 'partition', target: 'worker-3', from: 'worker-1' } });
    const { clusterIP } = stored(c, 'services/default/web') as { clusterIP: string };
    const from = { at: 'node', name: 'worker-1' } as const;
    const curl = (): number =>
      c.command({
        do: 'traffic',
        from,
        command: ['curl', '-s', '-m', '12', `http://${clusterIP}`],
      });
    const hangs = curl();
    run(c, 2);
    pod(c, 'web-1', { app: 'web' }, { image: 'nginx' }, 'worker-2');
    relabelled(c, 'web-0');
    run(c, 6);
    const fresh = curl();
    run(c, 6);
    expect([hangs, fresh].map((root) => c.traffic.result(root)!.output.exit)).toEqual([28, 0]);
  });
});

describe.each(['iptables', 'nftables', 'ipvs'] as const)('[NW32] rules change, mode %s', (mode) => {
  it('flows of UDP to an endpoint that serves no more are forgotten, TCP is not', () => {
    const c = underLoad(mode);
    const ports = ['UDP', 'TCP'].map((protocol) => ({
      name: protocol.toLowerCase(),
      protocol,
      port: 53,
    }));
    const spec = { selector: { app: 'web' }, ports };
    post(c, '/api/v1/namespaces/default/services', { metadata: { name: 'both' }, spec });
    run(c, 5);
    const { clusterIP } = stored(c, 'services/default/both') as { clusterIP: string };
    const client = c.machines[1]!;
    const from = { from: 'host', machine: client.name } as const;
    const walker = new Walker(c.fabric, c.sim.prng, c.sim.now, { vethUs: 8, natUs: 9, ruleUs: 0 });
    for (let i = 0; i < 60; i++) {
      const protocol = i % 2 === 0 ? 'udp' : 'tcp';
      const t = { protocol, src: client.ip, sport: 20_000 + i, dst: clusterIP, dport: 53 } as const;
      walker.fly(from, t, 'open');
    }
    const gone = relabelled(c, 'web-2');
    run(c, 5);
    const left = c.kernels[1]!.kernel.conntrack.list(c.sim.now);
    const to = left.filter((x) => x.original.dst === clusterIP && x.reply.src === gone);
    expect(new Set(to.map((x) => x.original.protocol))).toEqual(new Set(['tcp']));
    expect(left.some((x) => x.original.dst === clusterIP && x.original.protocol === 'udp')).toBe(
      true,
    );
  });
});
