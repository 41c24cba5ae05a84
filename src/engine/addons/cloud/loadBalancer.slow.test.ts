import { describe, expect, it } from 'vitest';
import type { KubeEvent } from '../../api/core/event/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { Cluster } from '../../Cluster.ts';
import type { Finding } from '../../network/client/NetTask.ts';
import type { Flight } from '../../network/path/Flight.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';

const SERVICES = '/api/v1/namespaces/default/services';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

/** One Pod `web` behind a Service of type LoadBalancer. */
function world(seed: number, more: object = {}): Cluster {
  const c = networked(seed);
  const containers = [{ name: 'c', image: 'traefik/whoami', ports: [{ containerPort: 80 }] }];
  const metadata = { name: 'web', labels: { app: 'web' } };
  post(c, '/api/v1/namespaces/default/pods', { metadata, spec: { containers } });
  const spec = { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }], ...more };
  post(c, SERVICES, { metadata: { name: 'web' }, spec });
  run(c, 10);
  return c;
}

function service(c: Cluster): Service | undefined {
  const { response } = c.kubectl.ask({ method: 'GET', path: `${SERVICES}/web` });
  return response.code === 200 ? (response.body as Service) : undefined;
}

function addressOf(c: Cluster): string {
  return service(c)?.status?.loadBalancer?.ingress?.[0]?.ip ?? '';
}

function reasons(c: Cluster): readonly string[] {
  const path = '/api/v1/namespaces/default/events';
  const { response } = c.kubectl.ask({ method: 'GET', path });
  const { items } = response.body as { items: readonly KubeEvent[] };
  return items
    .filter((e) => e.source?.component === 'service-controller')
    .toSorted((x, y) => (x.metadata!.name! < y.metadata!.name! ? -1 : 1))
    .map((e) => e.reason ?? '');
}

function fromOutside(c: Cluster, url: string): { finding: Finding; flights: readonly Flight[] } {
  const command = ['curl', '-s', '-m', '2', url];
  const root = c.command({ do: 'traffic', from: { at: 'outside' }, command });
  while (!c.traffic.result(root)) c.sim.step();
  const rows = c.sim.trace.caused(0).filter((r) => r.root === root);
  const flights = rows.filter((r) => r.verb === 'SYN').map((r) => r.body as Flight);
  return { finding: c.traffic.result(root)!.finding, flights };
}

describe('Services of type LoadBalancer', () => {
  it('[AD8] get an address of the lab, by which they are reached from outside and inside', () => {
    const c = world(1);
    const ip = addressOf(c);
    expect(ip).toBe('203.0.113.10');
    expect(service(c)!.metadata!.finalizers).toEqual([
      'service.kubernetes.io/load-balancer-cleanup',
    ]);
    expect(reasons(c)).toEqual(['EnsuringLoadBalancer', 'EnsuredLoadBalancer']);
    const { finding } = fromOutside(c, `http://${ip}`);
    expect(finding).toMatchObject({ outcome: 'ok', response: { status: 200 } });
    const from = { at: 'node', name: 'worker-1' } as const;
    const root = c.command({ do: 'traffic', from, command: ['curl', '-s', `http://${ip}`] });
    while (!c.traffic.result(root)) c.sim.step();
    expect(c.traffic.result(root)!.finding.outcome).toBe('ok');
  });

  it('[AD9] a deleted one waits for its balancer to go; the address is free again', () => {
    const c = world(2);
    c.kubectl.ask({ method: 'DELETE', path: `${SERVICES}/web` });
    expect(service(c)?.metadata?.deletionTimestamp).toBeDefined();
    run(c, 5);
    expect(service(c)).toBeUndefined();
    expect(reasons(c)).toContain('DeletingLoadBalancer');
    expect(c.cloud!.balancers.state.owners.size).toBe(0);
    expect(fromOutside(c, 'http://203.0.113.10').finding.outcome).toBe('timeout');
  });

  it('[AD10] with externalTrafficPolicy Local only nodes with an endpoint are asked', () => {
    const c = world(3, { externalTrafficPolicy: 'Local' });
    const pod = c.kubectl.ask({ method: 'GET', path: '/api/v1/namespaces/default/pods/web' });
    const { nodeName } = (pod.response.body as { spec: { nodeName: string } }).spec;
    for (let i = 0; i < 10; i++) {
      const { finding, flights } = fromOutside(c, `http://${addressOf(c)}`);
      expect(flights[0]!.end).toMatchObject({ end: 'pod', machine: nodeName });
      expect(finding.response!.body).toContain('RemoteAddr: 198.51.100.10');
    }
  });

  it('[AD11] another type releases the address; another class is ignored', () => {
    const c = world(4);
    const headers = { 'content-type': 'application/merge-patch+json' };
    const body = { spec: { type: 'NodePort' } };
    c.kubectl.ask({ method: 'PATCH', path: `${SERVICES}/web`, headers, body });
    run(c, 5);
    expect(addressOf(c)).toBe('');
    expect(service(c)!.metadata!.finalizers).toBeUndefined();
    expect(reasons(c).slice(2)).toEqual(['DeletingLoadBalancer', 'DeletedLoadBalancer']);
    const spec = { type: 'LoadBalancer', loadBalancerClass: 'lab.example/x', ports: [{ port: 1 }] };
    post(c, SERVICES, { metadata: { name: 'other' }, spec });
    run(c, 5);
    expect(reasons(c)).toHaveLength(4);
  });

  it('[AD12] addresses of externalIPs lead from outside to the nodes', () => {
    const c = world(5, { type: 'ClusterIP', externalIPs: ['192.0.2.7', '192.0.2.9'] });
    expect(fromOutside(c, 'http://192.0.2.9').finding.outcome).toBe('ok');
    expect(fromOutside(c, 'http://192.0.2.7').finding.outcome).toBe('ok');
    expect(fromOutside(c, 'http://192.0.2.8').finding.outcome).toBe('timeout');
  });
});
