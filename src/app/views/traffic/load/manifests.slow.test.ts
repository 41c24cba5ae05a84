import { expect, it } from 'vitest';
import type { ClusterProxyMode } from '../../../../engine/api/ClusterCommand.ts';
import type { ObjectRow } from '../../../../protocol/rows.ts';
import { HostPage, PODS } from '../../../../testing/HostPage.ts';
import type { Scene } from './manifests.ts';
import { loadManifest, sceneManifest } from './manifests.ts';

const PATHS: Readonly<Record<string, string>> = {
  Pod: PODS,
  Service: '/api/v1/namespaces/default/services',
  NetworkPolicy: '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies',
};
const selector = { app: 'web' };

/** The Service `web` with three endpoints, under load. */
function underLoad(scenario: string) {
  const page = new HostPage(scenario);
  const create = (objects: readonly object[]): void => {
    for (const o of objects) page.call('POST', PATHS[(o as { kind: string }).kind]!, o);
  };
  const advance = (seconds: number) => page.order({ ask: 'advance', us: seconds * 1e6 });
  const spec = { containers: [{ name: 'c', image: 'nginx:1.27' }] };
  create(
    ['a', 'b', 'c'].map((name) => ({ kind: 'Pod', metadata: { name, labels: selector }, spec })),
  );
  create([
    { kind: 'Service', metadata: { name: 'web' }, spec: { selector, ports: [{ port: 80 }] } },
  ]);
  advance(30);
  create(loadManifest('web', 80, { rate: 10, connections: 4, keepAlive: false }));
  return {
    add: (scene: Scene) =>
      create(sceneManifest({ name: 'web', selector } as unknown as ObjectRow, scene)),
    use: (mode: ClusterProxyMode) =>
      page.order({ ask: 'command', command: { do: 'proxyMode', mode }, run: true }),
    /** Runs the clock and returns the percentage of a mode's recent calls that failed. */
    failedAfter: (seconds: number, mode: ClusterProxyMode): number => {
      advance(seconds);
      const row = page.order({ ask: 'loads' }).findLast((r) => r.mode.startsWith(mode))!;
      return Math.round((100 * row.failed) / row.calls);
    },
  };
}

it('a silent endpoint on another node fails calls in each mode but userspace', () => {
  const web = underLoad('default');
  web.add('silent');
  web.failedAfter(20, 'iptables');
  // Few calls end, so their share is random. That all miss one endpoint of four is negligible.
  const fails = (['iptables', 'ipvs', 'nftables', 'userspace'] as const).map((mode) => {
    web.use(mode);
    return web.failedAfter(25, mode) > 0;
  });
  expect(fails).toEqual([true, true, true, false]);
});

it('an endpoint that crash-loops fails its share while it counts as ready, and none through userspace', () => {
  const web = underLoad('small');
  web.use('ipvs');
  expect(web.failedAfter(20, 'ipvs')).toBe(0);
  web.add('crashes');
  const share = web.failedAfter(8, 'ipvs');
  expect(share).toBeGreaterThanOrEqual(10);
  expect(share).toBeLessThanOrEqual(25);
  // After five runs it backs off for 80 s, and no rule leads to it meanwhile.
  expect(web.failedAfter(80, 'ipvs')).toBe(0);
  web.use('userspace');
  expect(web.failedAfter(95, 'userspace')).toBe(0);
});
