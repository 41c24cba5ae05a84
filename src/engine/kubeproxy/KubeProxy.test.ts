import { describe, expect, it } from 'vitest';
import { post } from '../../tooling/testing/networkWorld.ts';
import { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import type { KubeProxy } from './KubeProxy.ts';

describe('kube-proxy', () => {
  it.each([
    ['iptables', 10, [1, 2, 3]],
    ['iptables', 1000, [0, 0, 0]],
    ['nftables', 1000, [1, 2, 3]],
  ] as const)(
    '[NW3] %s with %i further endpoints has made %j full syncs after each hour',
    (mode, length, expected) => {
      const cluster = new Cluster({ seed: 1, controlPlanes: 1, workers: 1, addons: true });
      cluster.boot();
      const { sim } = cluster;
      cluster.command({ do: 'proxyMode', mode });
      const ports = [{ port: 80 }];
      post(cluster, '/api/v1/namespaces/default/services', {
        metadata: { name: 'a' },
        spec: { ports },
      });
      post(cluster, '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', {
        metadata: { name: 'a', labels: { 'kubernetes.io/service-name': 'a' } },
        addressType: 'IPv4',
        ports,
        endpoints: Array.from({ length }, (_, i) => ({
          addresses: [`10.1.${i >> 7}.${1 + (i & 127)}`],
        })),
      });
      const proxy = sim.find('worker-1/kube-proxy')!;
      const { state } = proxy.parts.get('proxier') as KubeProxy;
      sim.runUntil(sim.now + 10 * SECOND);
      // Alone, it gets no changes, and hours take few steps.
      for (const actor of sim.actors) if (actor !== proxy && actor.up) sim.stop(actor, 'power');
      const before = state.fullSyncs;
      const syncs = [1, 2, 3].map(() => {
        sim.runUntil(sim.now + 3600 * SECOND);
        return state.fullSyncs - before;
      });
      expect(syncs).toEqual(expected);
      expect(sim.faults).toEqual([]);
    },
  );
});
