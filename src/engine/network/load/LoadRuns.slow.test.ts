import { expect, it } from 'vitest';
import type { ProxyMode } from '../../api/ProxyMode.ts';
import type { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';
import type { LoadCall } from './LoadCall.ts';
import { parseFortio } from './parseFortio.ts';

const PODS = '/api/v1/namespaces/default/pods';

function pod(name: string, labels: object, container: object): object {
  return { metadata: { name, labels }, spec: { containers: [{ name: 'c', ...container }] } };
}

/** Two endpoints that answer and one whose process does not listen, under load in a mode. */
function underLoad(mode: ProxyMode, flags: string, deaf = true): Cluster {
  const c = networked(1);
  c.command({ do: 'proxyMode', mode });
  const web = { app: 'web' };
  post(c, PODS, pod('a', web, { image: 'nginx:1.27' }));
  post(c, PODS, pod('b', web, { image: 'nginx:1.27' }));
  if (deaf) post(c, PODS, pod('deaf', web, { image: 'busybox:1.36', command: ['sleep', '1d'] }));
  post(c, '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector: web, ports: [{ port: 80 }] },
  });
  c.sim.runUntil(c.sim.now + 20 * SECOND);
  const command = ['sh', '-c', `while true; do fortio load ${flags} -t 5s http://web; done`];
  post(c, PODS, pod('load', {}, { image: 'nicolaka/netshoot', command }));
  c.sim.runUntil(c.sim.now + 14 * SECOND);
  return c;
}

function callsOf(c: Cluster): readonly LoadCall[] {
  return c.kernels.flatMap((k) => {
    const ips = new Set([...k.loads.state.calls.keys()].map((key) => key.split(' ')[0]!));
    return [...ips].flatMap((ip) => k.loads.callsOf(ip));
  });
}

function failed(calls: readonly LoadCall[]): number {
  return calls.filter((x) => x.outcome !== 'ok').length / calls.length;
}

it('[LD1] ipvs sends every third connection to the endpoint that refuses, without a retry', () => {
  const calls = callsOf(underLoad('ipvs', '-qps 30 -c 3 -keepalive=false'));
  expect(calls.length).toBeGreaterThan(200);
  expect(failed(calls)).toBeCloseTo(1 / 3, 1);
});

it('[LD1] [LD4] userspace dials the next endpoint: no request fails', () => {
  const calls = callsOf(underLoad('userspace', '-qps 30 -c 3 -keepalive=false'));
  expect(calls.length).toBeGreaterThan(200);
  expect(failed(calls)).toBe(0);
  expect(new Set(calls.map((x) => x.endpoint)).size).toBe(2);
});

it('[LD5] the ipvs scheduler decides how one client spreads: rr in turns, sh always to one', () => {
  const c = underLoad('ipvs', '-qps 30 -c 3 -keepalive=false', false);
  const served = (mode: string) =>
    new Set(callsOf(c).flatMap((x) => (x.mode === mode ? [x.endpoint] : []))).size;
  expect(served('ipvs rr')).toBe(2);
  c.command({ do: 'proxyMode', mode: 'ipvs', scheduler: 'sh' });
  c.sim.runUntil(c.sim.now + 10 * SECOND);
  expect(served('ipvs sh')).toBe(1);
});

it('[LD2] with keep-alive a run needs one socket a connection, and says so in its log', () => {
  const c = underLoad('iptables', '-qps 40 -c 2', false);
  const { response } = c.kubectl.ask({ method: 'GET', path: `${PODS}/load/log` });
  expect(JSON.stringify(response.body)).toContain(
    'Sockets used: 2 (for perfect keepalive, would be 2)',
  );
  const calls = callsOf(c);
  expect(failed(calls)).toBe(0);
  expect(new Set(calls.slice(0, 150).map((x) => x.endpoint)).size).toBeLessThanOrEqual(2);
});

it('[LD2] a request fails if its new keep-alive connection is closed without a response', () => {
  const c = underLoad('userspace', '-qps 4 -c 1', false);
  for (const name of ['a', 'b']) c.kubectl.ask({ method: 'DELETE', path: `${PODS}/${name}` });
  c.sim.runUntil(c.sim.now + 8 * SECOND);
  expect(failed(callsOf(c).slice(-4))).toBe(1);
});

it('[LD6] -qps 200 -t 30s is 6,000 calls', () => {
  const c = networked(1);
  post(c, PODS, pod('web', { app: 'web' }, { image: 'nginx:1.27' }));
  post(c, '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  c.sim.runUntil(c.sim.now + 20 * SECOND);
  const command = ['sh', '-c', 'fortio load -qps 200 -t 30s http://web; sleep 1d'];
  post(c, PODS, pod('load', {}, { image: 'nicolaka/netshoot', command }));
  c.sim.runUntil(c.sim.now + 60 * SECOND);
  const log = JSON.stringify(c.kubectl.ask({ method: 'GET', path: `${PODS}/load/log` }).response);
  expect(log).toContain('Code 200 : 6000 (100.0 %)');
  expect(log).toMatch(/All done 6000 calls .* (199\.9|200\.0) qps/);
});

it('[LD9] two clients of a node keep their own calls, and a load ends with its Pod', () => {
  const c = networked(1);
  const command = [
    'sh',
    '-c',
    'fortio server & sleep 1; fortio load -qps 101 -c 1 -t 1h localhost:8080',
  ];
  for (const name of ['a', 'b']) {
    const containers = [{ name, image: 'nicolaka/netshoot', command }];
    const spec = { nodeName: 'worker-1', terminationGracePeriodSeconds: 1, containers };
    post(c, PODS, { metadata: { name }, spec });
  }
  c.sim.runUntil(c.sim.now + 20 * SECOND);
  expect(callsOf(c)).toHaveLength(2000);
  expect(failed(callsOf(c))).toBe(0);
  c.kubectl.ask({ method: 'DELETE', path: `${PODS}/a` });
  c.sim.runUntil(c.sim.now + 5 * SECOND);
  expect(c.kernels[1]!.loads.state.runs.size).toBe(1);
});

it('[LD3] flags follow Go', () => {
  expect(
    parseFortio(['fortio', 'load', '-qps', '20', '-keepalive=false', 'http://web:8080/x']),
  ).toMatchObject({
    qps: 20,
    keepAlive: false,
    host: 'web',
    port: 8080,
    path: '/x',
    connections: 4,
  });
  expect(parseFortio(['fortio', 'load', '-qps', 'x', 'web'])).toMatchObject({ kind: 'bad' });
  expect(parseFortio(['fortio', 'report'])).toMatchObject({ kind: 'bad' });
});

it('takes any positive duration of Go for -t', () => {
  const parsed = (t: string) => parseFortio(['fortio', 'load', '-t', t, 'http://web']);
  expect(parsed('1m30s')).toMatchObject({ durationUs: 90 * SECOND });
  expect(parsed('1h')).toMatchObject({ durationUs: 3600 * SECOND });
  for (const t of ['0', '-5s', '90']) expect(parsed(t)).toMatchObject({ kind: 'bad' });
});
