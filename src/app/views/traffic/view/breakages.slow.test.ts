import { expect, it } from 'vitest';
import type { LoadCommand } from '../../../../engine/api/ClusterCommand.ts';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { OTHER_NODE_US } from '../../../../engine/network/latency/responseTime.ts';
import { rank } from '../../../../engine/network/load/LoadCall.ts';
import { HostPage, PODS } from '../../../../tooling/testing/HostPage.ts';
import { runners } from '../race/runners.ts';
import type { Breakage } from './breakages.ts';
import { brokenEndpoint } from './breakages.ts';
import { addressOf } from './TrafficDriver.ts';

const NGINX = { image: 'nginx:1.27' };
const DEAF = { image: 'busybox:1.36', command: ['sleep', '1d'] };
const NEAR_AND_FAR = [
  ['worker-1', NGINX],
  ['worker-2', NGINX],
] as const;
const POLICIES = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
const CLIENT = 'default/client';

/** The Service `web` on port 8080 with Pods on these nodes, and a client on worker-1. */
function cluster(backends: readonly (readonly [node: string, container: object])[], more = {}) {
  const page = new HostPage('default');
  const advance = (seconds: number) => page.order({ ask: 'advance', us: seconds * 1e6 });
  const pod = (name: string, labels: object, nodeName: string, container: object) =>
    page.call('POST', PODS, {
      metadata: { name, labels },
      spec: {
        nodeName,
        terminationGracePeriodSeconds: 1,
        containers: [{ name: 'c', ...container }],
      },
    });
  const selector = { app: 'web' };
  for (const [i, [node, container]] of backends.entries())
    pod(`web-${i}`, selector, node, container);
  pod('client', {}, 'worker-1', DEAF);
  page.call('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector, ports: [{ port: 8080, targetPort: 80 }], ...more },
  });
  advance(30);
  const target = page.order({ ask: 'parties', service: '', client: '' }).target!;
  const users = () => page.order({ ask: 'users', service: 'default/web' })!;
  return {
    page,
    advance,
    pod,
    target,
    users,
    /** Runs the clock and returns the present mode's median. */
    medianAfter(seconds: number) {
      advance(seconds);
      return users().modes.at(-1)!.medianUs;
    },
    /** Runs the clock and returns the percentage of the requests that fail then. */
    failingAfter(seconds: number) {
      advance(seconds);
      const { headline } = users();
      return headline.is === 'failing' ? headline.percent : 0;
    },
    start(settings: Partial<LoadCommand> = {}) {
      const command = ['curl', `http://${addressOf(target)}/`];
      page.order({
        ask: 'command',
        command: { do: 'load', command, pod: CLIENT, perSecond: 50, connections: 4, ...settings },
      });
    },
    use: (mode: Dataplane) => page.order({ ask: 'command', command: { do: 'proxyMode', mode } }),
    add(breakage: Breakage) {
      for (const o of brokenEndpoint(target, breakage) as { kind: string; spec: object }[]) {
        if (o.kind !== 'Pod') page.call('POST', POLICIES, o);
        else page.call('POST', PODS, { ...o, spec: { ...o.spec, nodeName: 'worker-2' } });
      }
    },
  };
}

/** Returns the median time of some `curl`s, each without its hop between nodes. */
function curlMedian({ page, advance, target }: ReturnType<typeof cluster>): number {
  const from = { at: 'pod', name: CLIENT } as const;
  const times = Array.from({ length: 200 }, () => {
    const command = { do: 'traffic', from, command: ['curl', addressOf(target)] } as const;
    const root = page.order({ ask: 'command', command });
    advance(0.005);
    const { totalUs, resolvedUs } = page.order({ ask: 'traffic', root })!;
    return (totalUs - resolvedUs) % OTHER_NODE_US;
  });
  return rank(
    times.toSorted((a, b) => a - b),
    50,
  );
}

it('[LB5] [LD10] the race, real requests and load have the same times, wherever the Pod runs', () => {
  const web = cluster(NEAR_AND_FAR);
  web.start();
  for (const { mode, total } of runners(3, 'iptables-legacy')) {
    web.use(mode);
    for (const us of [web.medianAfter(12), curlMedian(web)])
      expect(Math.abs(us / total - 1), `${mode}: ${us}`).toBeLessThan(0.12);
  }
});

it('an error status is a failure without a time', () => {
  const config = 'server { listen 80; location / { return 503; } }';
  const script = `echo '${config}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
  const web = cluster([['worker-2', { ...NGINX, command: ['sh', '-c', script] }]]);
  web.start();
  expect(web.failingAfter(3)).toBe(100);
  expect(web.users()).toMatchObject({ medianUs: 0, totals: [{ result: 503 }] });
});

it('a silent endpoint on another node fails calls in each mode but userspace', () => {
  const web = cluster(NEAR_AND_FAR);
  web.add('silent');
  web.start({ perSecond: 10 });
  web.advance(20);
  const fails = (['iptables', 'ipvs', 'nftables', 'userspace'] as const).map((mode) => {
    web.use(mode);
    return web.failingAfter(25) > 0;
  });
  expect(fails).toEqual([true, true, true, false]);
});

it('an endpoint that crash-loops fails its share while it counts as ready, and none through userspace', () => {
  const web = cluster([...NEAR_AND_FAR, ['worker-2', NGINX]]);
  web.use('ipvs');
  web.start({ perSecond: 10 });
  expect(web.failingAfter(20)).toBe(0);
  web.add('crashes');
  const share = web.failingAfter(8);
  expect(share).toBeGreaterThanOrEqual(10);
  expect(share).toBeLessThanOrEqual(30);
  // After five runs it backs off for 80 s, and no rule leads to it meanwhile.
  expect(web.failingAfter(80)).toBe(0);
  web.use('userspace');
  expect(web.failingAfter(95)).toBe(0);
});

it('[LD7] a cluster has one load, which closes its connections and ends with its Pod', () => {
  const web = cluster(NEAR_AND_FAR, { clusterIP: 'None' });
  const open = () =>
    web.page
      .order({ ask: 'connections', node: 'worker-1' })!
      .rows.filter((r) => r.state === 'ESTABLISHED' && r.reply.includes(':80 '));
  web.start();
  const fresh = web.medianAfter(5);
  web.start({ keepAlive: true });
  const kept = web.medianAfter(5);
  expect(kept).toBeLessThan(fresh);
  expect(kept).toBeGreaterThan(0);
  expect(web.users()).toMatchObject({ pod: CLIENT, isRunning: true });
  expect(open()).toHaveLength(4);

  const command = { do: 'load', command: ['curl', 'http://10.0.0.9/'], perSecond: 1 } as const;
  web.page.order({ ask: 'command', command });
  web.advance(10);
  expect(web.users().pod).toBe('');
  expect(open()).toEqual([]);

  web.start();
  web.page.call('DELETE', `${PODS}/client`);
  web.advance(10);
  expect(web.users().isRunning).toBe(false);
  expect(() => web.start()).toThrow('no running container in Pod default/client');
});

it('the requests of fortio are charted too', () => {
  const web = cluster(NEAR_AND_FAR);
  const loop = 'while true; do fortio load -qps 50 -c 4 -t 30s -keepalive=false web:8080; done';
  const container = { image: 'nicolaka/netshoot', command: ['sh', '-c', loop] };
  web.pod('load-web', { app: 'load-web' }, 'worker-3', container);
  expect(web.medianAfter(45)).toBeLessThan(100);
  expect(web.users()).toMatchObject({ pod: 'default/load-web', headline: { is: 'good' } });
});
