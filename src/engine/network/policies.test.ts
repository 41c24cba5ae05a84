import { describe, expect, it } from 'vitest';
import { networked, post } from '../../tooling/testing/networkWorld.ts';
import type { ClusterCommand, TrafficFrom } from '../api/ClusterCommand.ts';
import type { Service } from '../api/core/service/fields.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import type { ClientOutput } from './client/clientProgram.ts';

type Mode = Extract<ClusterCommand, { do: 'proxyMode' }>['mode'];

const PODS = '/api/v1/namespaces/default/pods';
const SERVICES = '/api/v1/namespaces/default/services';
const EXTERNAL_IP = '203.0.113.7';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function pod(c: Cluster, name: string, app: string, nodeName: string): void {
  const lifecycle = { preStop: { sleep: { seconds: 60 } } };
  const containers = [{ name: 'c', image: 'traefik/whoami', lifecycle }];
  const spec = { nodeName, terminationGracePeriodSeconds: 90, containers };
  post(c, PODS, { metadata: { name, labels: { app } }, spec });
}

function service(c: Cluster, name: string, app: string, more: object): void {
  const spec = { selector: { app }, ports: [{ port: 80 }], ...more };
  post(c, SERVICES, { metadata: { name }, spec });
}

function specOf(c: Cluster, name: string): NonNullable<Service['spec']> {
  const kv = c.apiServers[0]!.apiServer.state.cache.get(`/registry/services/default/${name}`);
  return (kv!.value as Service).spec!;
}

function curl(c: Cluster, from: TrafficFrom, to: string): ClientOutput {
  const command = ['curl', '-s', '-m', '1', `http://${to}`];
  const root = c.command({ do: 'traffic', from, command });
  while (!c.traffic.result(root)) c.sim.step();
  expect(c.sim.faults).toEqual([]);
  return c.traffic.result(root)!.output;
}

function field(o: ClientOutput, name: string): string {
  return new RegExp(`^${name}: (.*)$`, 'm').exec(o.stdout)?.[1] ?? `exit ${o.exit}`;
}

/** Returns the hosts that responded to twelve requests; `exit 28` for a timeout. */
function answerers(c: Cluster, from: TrafficFrom, to: string): ReadonlySet<string> {
  return new Set(Array.from({ length: 12 }, () => field(curl(c, from, to), 'Hostname')));
}

const OUTSIDE: TrafficFrom = { at: 'outside' };
const SHELL: TrafficFrom = { at: 'pod', name: 'default/web-1' };

/** `web-1`, `web-2a`, `web-2b` on worker-1 and worker-2, and `one` alone on worker-1. */
function world(mode: Mode): Cluster {
  const c = networked(31);
  c.command({ do: 'proxyMode', mode });
  pod(c, 'web-1', 'web', 'worker-1');
  pod(c, 'web-2a', 'web', 'worker-2');
  pod(c, 'web-2b', 'web', 'worker-2');
  pod(c, 'one', 'one', 'worker-1');
  service(c, 'sticky', 'web', { sessionAffinity: 'ClientIP' });
  service(c, 'inner', 'web', { internalTrafficPolicy: 'Local' });
  service(c, 'near', 'web', { trafficDistribution: 'PreferSameNode' });
  service(c, 'outer', 'web', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' });
  service(c, 'outerip', 'web', { externalIPs: [EXTERNAL_IP] });
  service(c, 'one', 'one', {});
  run(c, 25);
  return c;
}

describe.each(PROXY_MODES)('[NW27] what Services ask for holds in mode %s', (mode) => {
  const c = world(mode);
  const kernel = mode !== 'userspace';
  const ip = (name: string): string => specOf(c, name).clusterIP!;

  it('session affinity keeps a client at one endpoint', () => {
    expect(answerers(c, SHELL, ip('sticky')).size).toBe(1);
  });

  it('internalTrafficPolicy Local serves from the node itself, or not at all', () => {
    const here = answerers(c, SHELL, ip('inner'));
    expect([...here]).toEqual(kernel ? ['web-1'] : expect.any(Array));
    const elsewhere = curl(c, { at: 'node', name: 'worker-3' }, ip('inner'));
    expect(elsewhere.exit !== 0).toBe(kernel);
  });

  it('trafficDistribution PreferSameNode is followed', () => {
    const near = answerers(c, SHELL, ip('near'));
    if (kernel) expect([...near]).toEqual(['web-1']);
    else expect(near.size).toBe(3);
  });

  it('externalTrafficPolicy Local keeps the client, and drops where no endpoint is', () => {
    const { nodePort } = specOf(c, 'outer').ports![0]!;
    const asked = curl(c, OUTSIDE, `${c.machines[1]!.ip}:${nodePort}`);
    expect(field(asked, 'RemoteAddr').startsWith('198.51.100.10')).toBe(kernel);
    const none = curl(c, OUTSIDE, `${c.machines[3]!.ip}:${nodePort}`);
    expect(none.exit).toBe(kernel ? 28 : 0);
  });

  it('health check node port and port 10256 answer load balancers', () => {
    const { healthCheckNodePort: port } = specOf(c, 'outer');
    const counts = c.machines.map((m) => {
      const { exit, stdout } = curl(c, OUTSIDE, `${m.ip}:${port}`);
      return exit === 0 ? Number(/"localEndpoints": (\d+)/.exec(stdout)![1]) : 'refused';
    });
    const refused = counts.map(() => 'refused');
    expect(counts).toEqual(kernel ? [0, 1, 2, 0] : refused);
    const { stdout } = curl(c, OUTSIDE, `${c.machines[1]!.ip}:10256/healthz`);
    expect(JSON.parse(stdout)).toMatchObject({ healthy: true, nodeEligible: true });
  });

  it('externalIPs are served on every node', () => {
    expect(answerers(c, SHELL, EXTERNAL_IP).size).toBe(3);
  });

  it('hairpin: a Pod reaches itself through its Service', () => {
    const self = curl(c, { at: 'pod', name: 'default/one' }, ip('one'));
    expect(field(self, 'Hostname')).toBe('one');
  });

  it('an endpoint that leaves serves on while it is the last one', () => {
    c.kubectl.ask({ method: 'DELETE', path: `${PODS}/one` });
    run(c, 5);
    expect(curl(c, SHELL, ip('one')).exit === 0).toBe(kernel);
  });
});
