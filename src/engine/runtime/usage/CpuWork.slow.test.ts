import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { testCluster } from '../../../tooling/testing/usageCluster.ts';

let c: Awaited<ReturnType<typeof testCluster>>;
let empty: Awaited<ReturnType<typeof c.snapshot>>;
beforeAll(async () => {
  c = await testCluster(['metrics-server']);
  await c.pod('client', { image: 'curlimages/curl', command: ['sleep', '1d'] });
  await c.pod('fortio', { image: 'fortio/fortio' });
  await c.advance('20s');
  empty = await c.snapshot();
});
beforeEach(async () => {
  await c.restore(empty);
});

const limit = (cpu: string) => ({ resources: { requests: { cpu: '1m' }, limits: { cpu } } });
const HTTP = { httpGet: { port: 80 } };
const TCP = { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } };
const TIMEOUT = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

const field = (pod: string, path: string) => c.run(`get pod ${pod} -o jsonpath='{${path}}'`);
const isReady = async (pod: string) =>
  (await field(pod, '..containerStatuses[0].ready')) === 'true';
const secondOf = async (pod: string, path: string) => Date.parse(await field(pod, path)) / 1000;
const secondsToReady = async (pod: string) =>
  (await secondOf(pod, '.status.conditions[?(@.type=="Ready")].lastTransitionTime')) -
  (await secondOf(pod, '..running.startedAt'));

/** Starts a described Pod and returns its address. */
async function start(name: string, description: string, container: object = {}): Promise<string> {
  await c.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, annotations: description ? { 'kubarium/stand-in': description } : {} },
    spec: { containers: [{ name: 'c', image: 'nginx:1.27', ...container }] },
  });
  await c.run(`wait pod/${name} --for=jsonpath={.status.phase}=Running --timeout=2m`);
  return field(name, '.status.podIP');
}

/** Returns the seconds that parallel requests take. */
async function timed(ip: string, count = 1): Promise<readonly number[]> {
  const curl = `curl -so /dev/null -w "%{time_total} " ${ip} & `;
  const output = await c.run(`exec client -- sh -c '${curl.repeat(count)} wait'`);
  return output.trim().split(' ').map(Number);
}

async function cpuStat(pod: string): Promise<Readonly<Record<string, number>>> {
  const text = await c.run(`exec ${pod} -- cat /sys/fs/cgroup/cpu.stat`);
  return Object.fromEntries([...text.matchAll(/(\w+) (\d+)/g)].map(([, k, n]) => [k!, Number(n)]));
}

function expectBetween(value: number | undefined, least: number, most: number): void {
  expect(value).toBeGreaterThanOrEqual(least);
  expect(value).toBeLessThanOrEqual(most);
}

const resize = (pod: string, cpu: string) =>
  c.run(
    `patch pod ${pod} --subresource resize -p '${JSON.stringify({ spec: { containers: [{ name: 'c', ...limit(cpu) }] } })}'`,
  );

describe('[US2] requests', () => {
  it('are throttled by a limit, which cpu.stat counts', async () => {
    const ip = await start('web', 'cpu=200ms start=0s', limit('400m'));
    expectBetween((await timed(ip))[0], 0.38, 0.443);
    await c.advance('1s');
    const stat = await cpuStat('web');
    expectBetween(stat['usage_usec'], 200_000, 200_010);
    expect(stat['user_usec']! + stat['system_usec']!).toBe(stat['usage_usec']);
    expectBetween(stat['nr_periods'], 5, 7);
    expect(stat['nr_throttled']).toBe(4);
    expectBetween(stat['throttled_usec'], 180_000, 240_010);
  });

  it('get the minimum quota under a limit of 1m', async () => {
    expectBetween((await timed(await start('web', 'cpu=5ms', limit('1m'))))[0], 0.3, 0.405);
  });

  it('share the quota fairly', async () => {
    const times = await timed(await start('web', 'cpu=1s', limit('2')), 4);
    expect(times).toHaveLength(4);
    for (const seconds of times) expectBetween(seconds, 1.89, 2.01);
  });

  it('wait for a free thread, which is not throttling', async () => {
    const times = await timed(await start('web', 'cpu=1s threads=2'), 5);
    expect(times.map(Math.round)).toEqual([1, 1, 2, 2, 3]);
    expect(await cpuStat('web')).toMatchObject({ nr_periods: 0, throttled_usec: 0 });
  });

  it('have one thread in Node.js', async () => {
    const ip = await start('web', 'cpu=50ms', { image: 'node:22', args: ['node', 'server.js'] });
    const report = await c.run(`exec fortio -- fortio load -qps 0 -c 8 -t 5s http://${ip}:3000`);
    expectBetween(Number(/qps=([\d.]+)/.exec(report)?.[1]), 19.5, 20);
  });

  it('add their waiting time to their CPU time', async () => {
    const image = 'registry.k8s.io/gateway-api/echo-basic:v1.5.1';
    const ip = await start('web', 'cpu=1s', { image });
    expectBetween((await timed(`${ip}:3000/?delay=2s`))[0], 3, 3.01);
  });
});

describe('[US7] probes', () => {
  it('restart a container whose page is throttled to 50 s', async () => {
    await start('web', 'cpu=500ms', { ...limit('10m'), livenessProbe: HTTP });
    await start('tcp', 'cpu=500ms', { ...limit('10m'), ...TCP });
    await start('free', 'cpu=500ms', { readinessProbe: HTTP });
    await c.advance('65s');
    expect(Number(await field('web', '..restartCount'))).toBeGreaterThan(0);
    expect(await c.run('events --for pod/web')).toContain(TIMEOUT);
    expect([await isReady('tcp'), await isReady('free')]).toEqual([true, true]);
  });

  it('time out on the measured page of hpa-example until its limit is raised', async () => {
    const image = 'registry.k8s.io/hpa-example';
    const ip = await start('web', '', { image, ...limit('10m'), readinessProbe: HTTP });
    await c.advance('30s');
    expect(await isReady('web')).toBe(false);
    expect(await c.run('events')).toContain(`probe failed: Get "http://${ip}:80/": ${TIMEOUT}`);
    await resize('web', '100m');
    await c.advance('15s');
    expect(await isReady('web')).toBe(true);
  });

  it.each([
    ['delay=999ms', true],
    ['delay=1s', false],
    ['delay=400ms cpu=400ms', true],
    ['delay=600ms cpu=600ms', false],
  ])('wait for a described delay: %s', async (description, ready) => {
    await start('web', description, { readinessProbe: HTTP });
    await start('rpc', description, {
      image: 'shop/api:1',
      readinessProbe: { grpc: { port: 80 } },
    });
    await start('tcp', description, TCP);
    await c.advance('15s');
    expect([await isReady('web'), await isReady('rpc'), await isReady('tcp')]).toEqual([
      ready,
      ready,
      true,
    ]);
    const events = await c.run('events');
    expect(events.includes(TIMEOUT)).toBe(!ready);
    expect(events.includes('health rpc did not complete within 1s')).toBe(!ready);
  });

  it('time out over gRPC', async () => {
    await start('web', 'cpu=2s', { image: 'shop/api:1', readinessProbe: { grpc: { port: 80 } } });
    await c.advance('12s');
    expect(await c.run('events')).toContain('timeout: health rpc did not complete within 1s');
  });

  it.each([
    ['cpu=5ms', false],
    ['', true],
  ])('queue behind requests only if their cost is described: "%s"', async (description, ready) => {
    const readinessProbe = { ...HTTP, periodSeconds: 2 };
    const ip = await start('web', description, {
      image: 'wordpress',
      ...limit('10m'),
      readinessProbe,
    });
    await c.advance('5s');
    expect(await isReady('web')).toBe(true);
    await c.run(`exec client -- sh -c 'for i in $(seq 140); do curl -sm 15 ${ip} & done; wait'`);
    expect(await isReady('web')).toBe(ready);
    await c.advance('2m');
    expect(await isReady('web')).toBe(true);
  });
});

describe('[US8] a start', () => {
  it('takes longer under a lower limit, and uses one core at most', async () => {
    const limits = { '2': 8, '400m': 20, '200m': 40 };
    for (const cpu in limits) await start(`at-${cpu}`, 'start=8s', { ...limit(cpu), ...TCP });
    await c.advance('45s');
    for (const [cpu, seconds] of Object.entries(limits))
      expectBetween(await secondsToReady(`at-${cpu}`), seconds - 1, seconds + 2);
  });

  it('takes no time while it is only estimated', async () => {
    const readinessProbe = { httpGet: { port: 8080 } };
    await start('web', '', { image: 'jenkins/jenkins:lts', ...limit('10m'), readinessProbe });
    await c.advance('3s');
    expect(await isReady('web')).toBe(true);
  });

  it.each([
    ['postgres:17', 'pg_isready', 'ready to accept'],
    ['mysql:8.4', 'mysqladmin ping', 'ready for connections'],
    ['redis:7', 'redis-cli ping', 'Ready to accept'],
    ['rabbitmq:4', 'rabbitmq-diagnostics ping', 'is running'],
  ])('fails the readiness command of %s', async (image, command, line) => {
    const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }));
    const readinessProbe = { exec: { command: command.split(' ') }, periodSeconds: 1 };
    await start('db', 'start=10s', { image, env, readinessProbe });
    expect(await c.run('logs db')).not.toContain(line);
    await c.advance('13s');
    expect(await isReady('db')).toBe(true);
    expectBetween(await secondsToReady('db'), 10, 12);
    expect(await c.run('logs db')).toContain(line);
  });

  it.each([[[]], [[{ containerPort: 8080 }]]])(
    'logs that a stand-in serves only once it does: %j',
    async (ports) => {
      await start('own', 'start=10s', { image: 'shop/api:1', ports });
      expect(await c.run('logs own')).toMatch(/^.*: starting, which takes 10s of CPU time\s*$/);
      await c.advance('13s');
      expect(await c.run('logs own')).toMatch(/CPU time\n.*answers? HTTP/);
    },
  );

  it('fails the assumed probe of a stand-in, and begins when a script runs the server', async () => {
    const readinessProbe = { exec: { command: ['/health'] }, periodSeconds: 1 };
    await start('own', 'start=10s', { image: 'shop/api:1', readinessProbe });
    const command = ['sh', '-c', 'sleep 5; nginx -g "daemon off;"'];
    await start('late', 'start=10s', { command, ...TCP });
    await c.advance('20s');
    expectBetween(await secondsToReady('own'), 10, 12);
    expectBetween(await secondsToReady('late'), 15, 17);
  });

  it('keeps the port closed, and continues after a restart of containerd, a resize and a restore', async () => {
    const ip = await start('web', 'start=10s', {
      image: 'nginx:1.27-alpine',
      ...limit('10m'),
      ...TCP,
    });
    expect(await c.run(`exec client -- curl -s ${ip}`)).toContain('exit code 7');
    expect(await c.run('exec web -- netstat -ltn')).not.toContain(':80');
    await resize('web', '1');
    await c.advance('2s');
    await c.fault({ kind: 'stop', target: 'worker-1/containerd', how: 'kill' });
    await c.fault({ kind: 'start', target: 'worker-1/containerd' });
    const snapshot = await c.snapshot();
    await c.advance('15s');
    const hash = await c.hash();
    await c.restore(snapshot);
    await c.advance('15s');
    expect(await c.hash()).toBe(hash);
    expect(await c.run('exec web -- netstat -ltn')).toContain(':80');
  });
});

describe('[US9] memory', () => {
  const resources = { limits: { memory: '100Mi' } };

  it('grows up to the limit, and begins again after the restart', async () => {
    await start('web', 'memory=20Mi grow=60Mi/m', { resources });
    const top = async () => Number(/(\d+)Mi/.exec(await c.run('top pod web'))?.[1]);
    await c.advance('35s');
    const before = await top();
    await c.advance('30s');
    expect((await top()) - before).toBe(30);
    await c.advance('55s');
    expect(await field('web', '..terminated.reason')).toBe('OOMKilled');
    const from = await secondOf('web', '..terminated.startedAt');
    expect((await secondOf('web', '..terminated.finishedAt')) - from).toBe(80);
    expect(await top()).toBeLessThan(65);
  });

  it('must fit the limit at the start', async () => {
    await start('web', 'memory=101Mi', { resources });
    expect(await field('web', '..terminated.reason')).toContain('OOMKilled');
  });

  it.each([
    ['5Mi/s', '.status.conditions', 'The node was low on resource: memory'],
    ['1Gi/s', '..terminated.reason', 'OOMKilled'],
  ])('fills the node at %s without a limit', async (rate, path, reason) => {
    await start('web', `memory=7400Mi grow=${rate}`);
    await c.advance('90s');
    expect(await field('web', path)).toContain(reason);
    expect(await isReady('client')).toBe(true);
  });
});
