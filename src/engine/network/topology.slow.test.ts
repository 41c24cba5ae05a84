import { describe, expect, it } from 'vitest';
import { networked, post } from '../../tooling/testing/networkWorld.ts';
import type { KubeEvent } from '../api/core/event/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { EndpointSlice } from '../api/discovery/endpointslice/fields.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';

const PODS = '/api/v1/namespaces/default/pods';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const AUTO = { 'service.kubernetes.io/topology-mode': 'Auto' };
const ZONE = 'topology.kubernetes.io/zone';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function stored(c: Cluster, prefix: string): unknown {
  const { cache } = c.apiServers[0]!.apiServer.state;
  return cache.get(cache.keys().find((k) => k.startsWith(prefix))!)!.value;
}

function patch(c: Cluster, path: string, body: object): void {
  expect(c.kubectl.ask({ method: 'PATCH', path, headers: MERGE, body }).response.code).toBe(200);
}

/** A Pod `on-<node>` on each of these nodes, which answers for the Service. */
function pods(c: Cluster, nodes: readonly string[]): void {
  for (const nodeName of nodes) {
    const containers = [{ name: 'c', image: 'traefik/whoami' }];
    const metadata = { name: `on-${nodeName}`, labels: { app: 'web' } };
    post(c, PODS, { metadata, spec: { nodeName, containers } });
  }
}

/** Two workers in zone-a, one in zone-b, one in zone-c, an endpoint on each of `nodes`. */
function world(
  mode: ProxyMode,
  wish: string | undefined,
  nodes: readonly string[],
  annotations = {},
): Cluster {
  const c = networked(51);
  c.command({ do: 'addWorker' });
  c.command({ do: 'proxyMode', mode });
  run(c, 15);
  pods(c, nodes);
  post(c, '/api/v1/namespaces/default/services', {
    metadata: { name: 'web', annotations },
    spec: {
      selector: { app: 'web' },
      ports: [{ port: 80 }],
      ...(wish === undefined ? {} : { trafficDistribution: wish }),
    },
  });
  run(c, 15);
  return c;
}

/** Returns the reasons of Events about hints, in order of their names. */
function reasons(c: Cluster): readonly string[] {
  const { cache } = c.apiServers[0]!.apiServer.state;
  const keys = cache.keys().filter((k) => k.startsWith('/registry/events/default/web.'));
  const all = keys.map((k) => (cache.get(k)!.value as KubeEvent).reason ?? '');
  return [...new Set(all.filter((r) => r.startsWith('Topology')))].sort();
}

/** Returns the Pods that respond to requests from a node. */
function answerers(c: Cluster, node: string): readonly string[] {
  const { clusterIP } = (stored(c, '/registry/services/default/web') as Service).spec!;
  const from = { at: 'node', name: node } as const;
  const found = new Set<string>();
  for (let i = 0; i < 24; i++) {
    const root = c.command({ do: 'traffic', from, command: ['curl', '-s', `http://${clusterIP}`] });
    while (!c.traffic.result(root)) c.sim.step();
    found.add(/^Hostname: on-(.*)$/m.exec(c.traffic.result(root)!.output.stdout)?.[1] ?? '');
  }
  return [...found].sort();
}

const ALL = ['worker-1', 'worker-2', 'worker-3', 'worker-4'];

describe.each(['iptables', 'nftables', 'ipvs'] as const)(
  '[NW33] preferred endpoints, %s',
  (mode) => {
    it('PreferSameZone: hints of the controller keep packets in their zone', () => {
      const c = world(mode, 'PreferSameZone', ALL);
      const slice = stored(c, '/registry/endpointslices/default/web-') as EndpointSlice;
      const hints = slice.endpoints!.map((e) => [
        e.nodeName,
        e.hints?.forZones?.map((z) => z.name),
      ]);
      expect(Object.fromEntries(hints)).toEqual({
        'worker-1': ['zone-a'],
        'worker-2': ['zone-b'],
        'worker-3': ['zone-c'],
        'worker-4': ['zone-a'],
      });
      expect(answerers(c, 'worker-1')).toEqual(['worker-1', 'worker-4']);
      expect(answerers(c, 'worker-2')).toEqual(['worker-2']);
      // A node without a zone uses all endpoints.
      expect(answerers(c, 'cp-1')).toEqual(ALL);
    });

    it('without an endpoint in its zone a node uses all, and none again once there is one', () => {
      const c = world(mode, 'PreferSameZone', ['worker-1', 'worker-3']);
      expect(answerers(c, 'worker-2')).toEqual(['worker-1', 'worker-3']);
      pods(c, ['worker-2']);
      run(c, 10);
      expect(answerers(c, 'worker-2')).toEqual(['worker-2']);
    });

    it('an endpoint on a node without a zone has no hint, so all hints are ignored', () => {
      const c = world(mode, 'PreferSameZone', ['worker-1', 'worker-2', 'cp-1']);
      expect(answerers(c, 'worker-1')).toEqual(['cp-1', 'worker-1', 'worker-2']);
    });

    it('PreferSameNode: its own node, else its zone, else all', () => {
      const c = world(mode, 'PreferSameNode', ['worker-1', 'worker-2']);
      expect(answerers(c, 'worker-1')).toEqual(['worker-1']);
      expect(answerers(c, 'worker-4')).toEqual(['worker-1']);
      expect(answerers(c, 'worker-3')).toEqual(['worker-1', 'worker-2']);
    });

    it("[EP3] topology-mode Auto: endpoints are divided by the zones' CPU, if there are enough", () => {
      const c = world(mode, undefined, ['worker-1', 'worker-2', 'worker-3'], AUTO);
      // Half of the CPU is in zone-a, but one endpoint of three: it would get too much.
      expect(reasons(c)).toEqual(['TopologyAwareHintsDisabled']);
      expect(answerers(c, 'worker-2')).toHaveLength(3);
      pods(c, ['worker-4']);
      run(c, 10);
      expect(reasons(c)).toEqual(['TopologyAwareHintsDisabled', 'TopologyAwareHintsEnabled']);
      expect(answerers(c, 'worker-2')).toEqual(['worker-2']);
      expect(answerers(c, 'worker-1')).toEqual(['worker-1', 'worker-4']);
    });

    it('a node that changes its zone changes its endpoints', () => {
      const c = world(mode, 'PreferSameZone', ['worker-1', 'worker-2']);
      patch(c, '/api/v1/nodes/worker-4', { metadata: { labels: { [ZONE]: 'zone-b' } } });
      run(c, 10);
      expect(answerers(c, 'worker-4')).toEqual(['worker-2']);
    });
  },
);
