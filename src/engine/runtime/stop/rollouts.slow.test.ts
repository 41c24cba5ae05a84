import { beforeAll, expect, it } from 'vitest';
import { testCluster } from '../../../tooling/testing/usageCluster.ts';

const READY = { readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } };
const PRE_STOP = { lifecycle: { preStop: { exec: { command: ['sleep', '5'] } } } };
const LATE = { command: ['sh', '-c', 'sleep 5; exec nginx -g "daemon off;"'] };

const CLIENTS = {
  service: '-keepalive=false http://web/',
  keepalive: 'http://web/',
  ingress: 'http://ingress-nginx-controller.ingress-nginx/',
};

const ALL = Object.keys(CLIENTS);

let cluster: Awaited<ReturnType<typeof testCluster>>;
let prepared: Uint8Array;
beforeAll(async () => {
  cluster = await testCluster(['ingress'], 2);
  await cluster.run('create service clusterip web --tcp=80');
  await cluster.run('create ingress web --class=nginx --default-backend=web:80');
  await cluster.advance('20s');
  prepared = await cluster.snapshot();
});

/** Restarts three replicas of nginx under load, and returns the clients that have lost requests. */
async function losers(container: object, terminationGracePeriodSeconds: number) {
  await cluster.restore(prepared);
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image: 'nginx:1.27', ...container }];
  const template = { metadata: { labels }, spec: { containers, terminationGracePeriodSeconds } };
  const spec = { replicas: 3, selector: { matchLabels: labels }, template };
  await cluster.apply({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec,
  });
  await cluster.advance('20s');
  for (const [name, target] of Object.entries(CLIENTS)) {
    const load = `load -qps 20 -c 10 -t 35s ${target}`;
    await cluster.run(`run ${name} --image=fortio/fortio --restart=Never -- ${load}`);
  }
  await cluster.advance('5s');
  await cluster.run('rollout restart deployment web');
  await cluster.advance('45s');
  const lost: string[] = [];
  for (const name of ALL) {
    const report = await cluster.run(`logs ${name}`);
    expect(report).toContain('Code 200');
    if (/^Code +(?:-1|5\d\d)/m.test(report)) lost.push(name);
  }
  return lost;
}

it.each([
  ['no probes', {}, 30, ALL],
  ['readiness alone', READY, 30, ALL],
  ['readiness and preStop', { ...READY, ...PRE_STOP }, 30, []],
  ['a grace period that cuts preStop short', { ...READY, ...PRE_STOP }, 2, ['ingress']],
  ['a late server', LATE, 30, ALL],
  ['a late server and preStop', { ...LATE, ...PRE_STOP }, 30, ALL],
  ['a late server, preStop and readiness', { ...LATE, ...PRE_STOP, ...READY }, 30, []],
])('[AD90] a rollout under load with %s', async (_, container, grace, expected) => {
  expect(await losers(container, grace)).toEqual(expected);
});
