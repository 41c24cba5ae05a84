import { expect, it } from 'vitest';
import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { OTHER_NODE_US } from '../../../../engine/network/latency/responseTime.ts';
import { rank } from '../../../../engine/network/load/LoadCall.ts';
import { HostPage, PODS } from '../../../../tooling/testing/HostPage.ts';
import { runners } from '../race/runners.ts';
import { addressOf } from '../view/TrafficDriver.ts';
import type { Breakage } from './breakages.ts';
import { brokenEndpoint } from './breakages.ts';
import { loadCommand } from './loadCommand.ts';
import { resultNote } from './loadNote.ts';
import type { LoadChoice } from './loadStore.ts';
import { curveOf, failureMarks, plotOf } from './plot.ts';
import { failedPercent, lastByMode } from './readings.ts';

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
  const course = () => page.order({ ask: 'loadCourse', key: 'default/web' });
  return {
    page,
    advance,
    pod,
    target,
    course,
    /** Runs the clock and returns the newest period. */
    after(seconds: number) {
      advance(seconds);
      return course().periods.at(-1)!;
    },
    caption: () => resultNote(course().periods, { time: String, reason: String })!.caption,
    start(choice: Partial<LoadChoice> = {}) {
      const all = { perSecond: 50, connections: 4, keepAlive: false, ...choice };
      page.order({ ask: 'command', command: loadCommand(target, CLIENT, all) });
    },
    use: (mode: ProxyMode) => page.order({ ask: 'command', command: { do: 'proxyMode', mode } }),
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
  const captions = runners(3, 'iptables-legacy').map(({ mode, total }) => {
    web.use(mode);
    const { times, answered } = web.after(12);
    expect(answered.map(([pod]) => pod)).toEqual(['web-0', 'web-1']);
    expect(times!.p99).toBeLessThan(OTHER_NODE_US / 2);
    for (const us of [times!.p50, curlMedian(web)])
      expect(Math.abs(us / total - 1), `${mode}: ${us}`).toBeLessThan(0.12);
    return web.caption();
  });
  expect(captions.slice(1)).toEqual(['load:falls', 'load:ties', 'load:ties']);
});

it('[WO14] each mode keeps its figures and sync time, long after the switch', () => {
  const web = cluster([
    ['worker-2', NGINX],
    ['worker-2', DEAF],
  ]);
  web.use('userspace');
  web.advance(2);
  web.start({ perSecond: 10 });
  web.advance(20);
  web.use('ipvs');
  web.advance(20);
  const { periods } = web.course();
  const plot = plotOf(periods, { width: 900, height: 400 });
  const marks = failureMarks(periods, plot);
  expect(marks[0]!.x).toBeGreaterThanOrEqual(plot.x(periods[1]!.since - 2e6));
  expect(marks.reduce((n, m) => n + m.count, 0)).toBeCloseTo(100, -1);
  expect(curveOf(periods[0]!, plot, (x) => x.p50).area).toMatch(/^M[\d .LVH]+z$/);

  web.advance(320);
  const { userspace, ipvs } = lastByMode(web.course().periods);
  expect(userspace).toMatchObject({ failed: [], points: [], times: periods[0]!.times });
  expect(userspace!.syncUs).toBeGreaterThan(ipvs!.syncUs);
  expect(ipvs!.syncUs).toBeGreaterThan(0);
  expect(ipvs).toMatchObject({ mode: 'ipvs rr', failed: [['refused', expect.any(Number)]] });
  expect(failedPercent(ipvs!)).toBeCloseTo(50, -0.5);
  expect(ipvs!.points.length).toBeLessThanOrEqual(101);
  expect(web.caption()).toBe('load:fails');
});

it('[WO14] an error status is a failure without a time', () => {
  const config = 'server { listen 80; location / { return 503; } }';
  const script = `echo '${config}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
  const web = cluster([['worker-2', { ...NGINX, command: ['sh', '-c', script] }]]);
  web.start();
  const { calls, times, failed } = web.after(3);
  expect({ times, failed }).toEqual({ times: undefined, failed: [['HTTP 503', calls]] });
});

it('a silent endpoint on another node fails calls in each mode but userspace', () => {
  const web = cluster(NEAR_AND_FAR);
  web.add('silent');
  web.start({ perSecond: 10 });
  web.advance(20);
  const fails = (['iptables', 'ipvs', 'nftables', 'userspace'] as const).map((mode) => {
    web.use(mode);
    return web.after(25).failed.length > 0;
  });
  expect(fails).toEqual([true, true, true, false]);
});

it('an endpoint that crash-loops fails its share while it counts as ready, and none through userspace', () => {
  const web = cluster([...NEAR_AND_FAR, ['worker-2', NGINX]]);
  web.use('ipvs');
  web.start({ perSecond: 10 });
  expect(failedPercent(web.after(20))).toBe(0);
  web.add('crashes');
  const share = failedPercent(web.after(8));
  expect(share).toBeGreaterThanOrEqual(10);
  expect(share).toBeLessThanOrEqual(25);
  // After five runs it backs off for 80 s, and no rule leads to it meanwhile.
  expect(failedPercent(web.after(80))).toBe(0);
  web.use('userspace');
  expect(failedPercent(web.after(95))).toBe(0);
});

it('[LD7] a cluster has one load, which closes its connections and ends with its Pod', () => {
  const web = cluster(NEAR_AND_FAR, { clusterIP: 'None' });
  const open = () =>
    web.page
      .order({ ask: 'connections', node: 'worker-1' })!
      .rows.filter((r) => r.state === 'ESTABLISHED' && r.reply.includes(':80 '));
  web.start();
  const fresh = web.after(5).times!;
  web.start({ keepAlive: true });
  const kept = web.after(5);
  expect(kept.times!.p50).toBeLessThan(fresh.p50);
  expect(kept.times!.p50).toBeGreaterThan(0);
  expect(web.course()).toMatchObject({ client: 'client', load: { pod: CLIENT, stoppedAt: 0 } });
  expect(open()).toHaveLength(4);

  const command = { do: 'load', command: ['curl', 'http://10.0.0.9/'], perSecond: 1 } as const;
  web.page.order({ ask: 'command', command });
  expect(web.after(10).until).toBeLessThan(kept.until + 2e6);
  expect(web.course().load!.pod).toBe('');
  expect(open()).toEqual([]);

  web.start();
  web.page.call('DELETE', `${PODS}/client`);
  web.advance(10);
  expect(web.course().load!.stoppedAt).toBeGreaterThan(0);
  expect(() => web.start()).toThrow('no running container in Pod default/client');
});

it('the load generator of earlier releases is plotted, and named so that it can be stopped', () => {
  const web = cluster(NEAR_AND_FAR);
  const loop = 'while true; do fortio load -qps 50 -c 4 -t 30s -keepalive=false web:8080; done';
  const container = { image: 'nicolaka/netshoot', command: ['sh', '-c', loop] };
  web.pod('load-web', { app: 'load-web' }, 'worker-3', container);
  expect(web.after(45).times!.p50).toBeLessThan(100);
  expect(web.course()).toMatchObject({ client: 'load-web', generator: 'load-web' });
});

it('[LD11] a spike sends ten times as many requests for a minute', () => {
  const web = cluster(NEAR_AND_FAR);
  const command = { ...loadCommand(web.target, CLIENT, { perSecond: 2 }), spike: true };
  web.page.order({ ask: 'command', command });
  const sent = (seconds: number) => {
    web.advance(seconds);
    const { rate, results } = web.page.order({ ask: 'load' }).load!;
    return [rate, results[0]!.calls];
  };
  expect([sent(30), sent(30), sent(30)]).toEqual([
    [20, 600],
    [2, 1200],
    [2, 1260],
  ]);
});
