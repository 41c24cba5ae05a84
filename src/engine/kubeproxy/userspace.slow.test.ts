import { describe, expect, it } from 'vitest';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import type { ClientOutput } from '../network/client/clientProgram.ts';
import { networked, post } from '../../tooling/testing/networkWorld.ts';

const PODS = '/api/v1/namespaces/default/pods';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

/** Runs a client program in the Pod `shell` and returns its output. */
function exec(c: Cluster, ...command: readonly string[]): ClientOutput {
  const from = { at: 'pod', name: 'default/shell' } as const;
  const root = c.command({ do: 'traffic', from, command });
  while (!c.traffic.result(root)) c.sim.step();
  expect(c.sim.faults).toEqual([]);
  return c.traffic.result(root)!.output;
}

function pod(c: Cluster, name: string, container: object, nodeName: string): void {
  const metadata = { name, labels: { app: 'web' } };
  post(c, PODS, { metadata, spec: { nodeName, containers: [{ name: 'c', ...container }] } });
}

/** Pods `web-0` … behind a Service `web`, and `shell` on worker-1, its client. */
function world(seed: number, mode: ProxyMode, pods: number): Cluster {
  const c = networked(seed);
  c.command({ do: 'proxyMode', mode });
  const selector = { app: 'web' };
  post(c, '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector, type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] },
  });
  for (let i = 0; i < pods; i++) {
    pod(c, `web-${i}`, { image: 'traefik/whoami' }, `worker-${(i % 2) + 2}`);
  }
  post(c, PODS, {
    metadata: { name: 'shell' },
    spec: {
      nodeName: 'worker-1',
      containers: [{ name: 'c', image: 'nicolaka/netshoot', command: ['sleep', '1d'] }],
    },
  });
  run(c, 20);
  return c;
}

function curl(c: Cluster, ...more: readonly string[]): ClientOutput {
  return exec(c, 'curl', '-s', '-S', ...more, `http://${clusterIP(c)}`);
}

/** Returns the hostname of the responding Pod. */
function answerer(r: ClientOutput): string {
  return /^Hostname: (.*)$/m.exec(r.stdout)?.[1] ?? '';
}

/** Returns how each of `n` requests ended: the code of curl. */
function codes(c: Cluster, n: number, ...more: readonly string[]): readonly number[] {
  return Array.from({ length: n }, () => curl(c, ...more).exit);
}

function failures(all: readonly number[]): number {
  return all.filter((code) => code !== 0).length;
}

describe('[PX15] userspace: a running process', () => {
  it('serves a Service by name, each endpoint in turn', () => {
    const c = world(1, 'userspace', 3);
    const names = Array.from({ length: 6 }, () => answerer(curl(c)));
    expect(new Set(names.slice(0, 3))).toEqual(new Set(['web-0', 'web-1', 'web-2']));
    expect(names.slice(3)).toEqual(names.slice(0, 3));
  });

  it('accepts without endpoints, and closes: nothing is answered', () => {
    const c = world(2, 'userspace', 0);
    const all = Array.from({ length: 20 }, () => curl(c).stderr);
    const empty = 'curl: (52) Empty reply from server\n';
    // A client whose request arrives before the proxy closes gets a reset.
    const reset = 'curl: (56) Recv failure: Connection reset by peer\n';
    expect(all.filter((x) => x === empty).length).toBeGreaterThan(10);
    expect(all.every((x) => x === empty || x === reset)).toBe(true);
  });

  it('connects and resets when all endpoints swallow: after 250 ms, 500 ms, 1 s and 2 s', () => {
    const c = world(3, 'userspace', 1);
    c.command({ do: 'fault', fault: { kind: 'partition', target: 'worker-2' } });
    const { exit, stdout } = curl(c, '-w', '%{time_total}');
    expect(exit).toBe(56);
    expect(Number(stdout)).toBeGreaterThan(3.75);
    expect(Number(stdout)).toBeLessThan(3.76);
  });

  it('ends what goes through it when it ends, and serves again once it is back', () => {
    const c = world(4, 'userspace', 2);
    const target = 'kube-system/kube-proxy';
    const all = c.apiServers[0]!.apiServer.state.cache.keys();
    const own = all.find((k) => k.includes(target) && onNode(c, k) === 'worker-1')!;
    const name = own.slice(own.lastIndexOf('/') + 1);
    c.command({
      do: 'fault',
      fault: { kind: 'kill-container', target: `kube-system/${name}` },
    });
    const before = c.sim.now;
    while (c.proxies[1]!.up) c.sim.step();
    const { exit } = exec(c, 'curl', '-s', `http://${clusterIP(c)}`);
    expect([exit, c.sim.now - before < SECOND]).toEqual([7, true]);
    run(c, 30);
    expect(codes(c, 2)).toEqual([0, 0]);
  });

  it('costs what was measured: connect() ends at the proxy, the first reply pays for both', () => {
    const c = world(8, 'userspace', 0);
    pod(c, 'web-0', { image: 'traefik/whoami' }, 'worker-1');
    run(c, 10);
    const times = Array.from({ length: 101 }, () =>
      curl(c, '-o', '/dev/null', '-w', '%{time_connect} %{time_total}')
        .stdout.split(' ')
        .map(Number),
    );
    const median = (i: number): number =>
      times.map((t) => t[i]! * 1e6).toSorted((x, y) => x - y)[50]!;
    // As fitted to the medians of 4,000 connections each: 23.1 µs and 150.2 µs.
    for (const [i, us] of [23.1, 150.2].entries()) {
      expect(median(i) / us).toBeGreaterThan(0.75);
      expect(median(i) / us).toBeLessThan(1.25);
    }
  });

  it.each(['save', 'keyframe'] as const)('goes on the same from a %s', (how) => {
    const c = world(5, 'userspace', 2);
    const from = { at: 'pod', name: 'default/shell' } as const;
    c.command({ do: 'traffic', from, command: ['curl', 'http://web'] });
    c.sim.runUntil(c.sim.now + 600);
    const hash = c.sim.hash();
    const past = c[how]();
    run(c, 5);
    const later = c.sim.hash();
    c.load(past);
    expect(c.sim.hash()).toBe(hash);
    run(c, 5);
    expect(c.sim.hash()).toBe(later);
  });
});

function onNode(c: Cluster, key: string): string {
  const pod = c.apiServers[0]!.apiServer.state.cache.get(key)!.value as Pod;
  return pod.spec?.nodeName ?? '';
}

function clusterIP(c: Cluster): string {
  const kv = c.apiServers[0]!.apiServer.state.cache.get('/registry/services/default/web');
  return (kv!.value as Service).spec!.clusterIP!;
}

describe.each(PROXY_MODES)('[PX16] one of three endpoints is dead, mode %s', (mode) => {
  const n = 60;

  /** Of 60 draws over 3 the standard deviation is 3.7. */
  function expectShare(failed: number): void {
    if (mode === 'userspace') expect(failed).toBe(0);
    else if (mode === 'ipvs') expect(failed).toBe(n / 3);
    else expect(Math.abs(failed - n / 3)).toBeLessThan(4 * 3.7);
  }

  it('refuses: its share of requests fails, unless the proxy tries the next one', () => {
    const c = world(6, mode, 2);
    pod(c, 'web-x', { image: 'busybox', command: ['sleep', '1d'] }, 'worker-3');
    run(c, 10);
    const all = codes(c, n);
    expectShare(failures(all));
    if (mode === 'ipvs') expect(all[0]! + all[1]! + all[2]!).toBe(7);
  });

  it('swallows: the same, and the proxy loses 250 ms at most', () => {
    const c = world(7, mode, 2);
    pod(c, 'web-x', { image: 'traefik/whoami' }, 'cp-1');
    run(c, 10);
    c.command({ do: 'fault', fault: { kind: 'partition', target: 'cp-1', from: 'worker-1' } });
    const all = codes(c, n, '-m', '0.3');
    expectShare(failures(all));
  });
});
