import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { KubeEvent } from '../../api/core/event/fields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { TrafficFrom } from '../../api/ClusterCommand.ts';
import type { Cluster } from '../../Cluster.ts';
import type { TrafficResult } from '../../network/client/Traffic.ts';
import type { Flight } from '../../network/path/Flight.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post, postAll } from '../../../tooling/testing/networkWorld.ts';

const TEMPLATE = join(import.meta.dirname, '../../../course/scenarios/templates/ingress.yaml');
const OUTSIDE: TrafficFrom = { at: 'outside' };

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function world(seed: number): Cluster {
  const c = networked(seed);
  postAll(c, readFileSync(TEMPLATE, 'utf8'));
  run(c, 30);
  return c;
}

function get(c: Cluster, path: string): unknown {
  return c.kubectl.ask({ method: 'GET', path }).response.body;
}

function curl(c: Cluster, from: TrafficFrom, ...words: readonly string[]): TrafficResult {
  const root = c.command({ do: 'traffic', from, command: ['curl', '-s', ...words] });
  while (!c.traffic.result(root)) c.sim.step();
  return c.traffic.result(root)!;
}

/** Returns the connections that were refused. */
function resets(c: Cluster): number {
  return c.sim.trace.caused(0).filter((r) => r.verb === 'RST').length;
}

const HOST = ['-H', 'Host: shop.example.com'];
const IP = '203.0.113.10';

describe('the Ingress controller', () => {
  it('[AD16] leads requests from outside and from nodes by host and path to Pods', () => {
    const c = world(1);
    for (const from of [OUTSIDE, { at: 'node', name: 'worker-1' } as const]) {
      expect(curl(c, from, ...HOST, `http://${IP}/`).output.stdout).toMatch(/^Hostname: front-/);
      const cart = curl(c, from, ...HOST, `http://${IP}/cart/1`).output.stdout;
      expect(cart).toMatch(/^Hostname: cart-/);
      expect(cart).toContain('GET /cart/1 HTTP/1.1\nHost: shop.example.com\n');
      expect(cart).toMatch(/^X-Forwarded-For: [\d.]+$/m);
    }
    const resolve = ['--resolve', `shop.example.com:80:${IP}`, 'http://shop.example.com/cart'];
    expect(curl(c, OUTSIDE, ...resolve).output.stdout).toMatch(/^Hostname: cart-/);
    const other = curl(c, OUTSIDE, '-i', `http://${IP}/`).output.stdout;
    expect(other).toContain('HTTP/1.1 404 Not Found');
    expect(other).toContain('<center><h1>404 Not Found</h1></center>');
  });

  it('[AD17] both connections of a request are packets of its chain', () => {
    const c = world(2);
    const { root, finding } = curl(c, OUTSIDE, ...HOST, `http://${IP}/`);
    expect(finding.response?.status).toBe(200);
    const syns = c.sim.trace
      .caused(0)
      .filter((r) => r.root === root && r.verb === 'SYN')
      .map((r) => (r.body as Flight).packet);
    expect(syns).toHaveLength(2);
    expect(syns[0]!.dport).toBe(80);
    expect(syns[1]!.src).toBe(syns[0]!.dst);
  });

  it('[AD18] without endpoints it answers 503, with a dead one it tries the next', () => {
    const c = world(3);
    const path = '/apis/apps/v1/namespaces/default/deployments/cart/scale';
    const headers = { 'content-type': 'application/merge-patch+json' };
    c.kubectl.ask({ method: 'PATCH', path, headers, body: { spec: { replicas: 0 } } });
    run(c, 5);
    const { stdout } = curl(c, OUTSIDE, '-i', ...HOST, `http://${IP}/cart`).output;
    expect(stdout).toContain('HTTP/1.1 503 Service Temporarily Unavailable');
    const deaf = { name: 'c', image: 'busybox', command: ['sleep', '1d'] };
    const metadata = { name: 'deaf', labels: { app: 'front' } };
    post(c, '/api/v1/namespaces/default/pods', { metadata, spec: { containers: [deaf] } });
    run(c, 10);
    const reached = [1, 2, 3, 4, 5, 6].map(
      () => curl(c, OUTSIDE, ...HOST, `http://${IP}/`).output.stdout.split('\n')[0]!,
    );
    expect(reached.every((r) => r.startsWith('Hostname: front-'))).toBe(true);
    expect(new Set(reached).size).toBe(2);
    expect(resets(c)).toBeGreaterThan(0);
  });

  it('[AD19] an Ingress gets its address within a minute, and the Event Sync', () => {
    const c = world(4);
    run(c, 60);
    const ingresses = '/apis/networking.k8s.io/v1/namespaces/default/ingresses';
    const { status } = get(c, `${ingresses}/shop`) as Ingress;
    expect(status!.loadBalancer!.ingress).toEqual([{ ip: IP }]);
    const { items } = get(c, '/api/v1/namespaces/default/events') as {
      items: readonly KubeEvent[];
    };
    const own = items.filter((e) => e.involvedObject?.kind === 'Ingress');
    expect(own.map((e) => [e.reason, e.message])).toContainEqual(['Sync', 'Scheduled for sync']);
  });
});
