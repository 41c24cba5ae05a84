import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { COREDNS_FAULTS } from '../../../course/scenarios/faults/coreDns.ts';
import type { ClusterCommand, LoadCommand } from '../../../engine/api/ClusterCommand.ts';
import { hasFailed } from '../../../protocol/outcome.ts';
import type { UsersAnswer } from '../../../protocol/users.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';

const APP = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'kubectl expose deployment web --port=80 --type=LoadBalancer',
  'kubectl run client --image=busybox:1.36 -- sleep 1d',
];

const world = new LessonWorld();
let restore: () => void;
let url: string;

async function command(one: ClusterCommand, seconds: number): Promise<void> {
  await world.order({ ask: 'command', command: one });
  await world.advance(seconds);
}

const send = (seconds: number, settings: Partial<LoadCommand> = {}) =>
  command({ do: 'load', command: ['curl', url], perSecond: 10, ...settings }, seconds);

const power = (kind: 'stop' | 'start', target: string, seconds: number) =>
  command(
    { do: 'fault', fault: { kind, target, ...(kind === 'stop' && { how: 'power' }) } },
    seconds,
  );

const ask = async (question = {}): Promise<UsersAnswer> =>
  (await world.order({ ask: 'users', ...question }))!;

const words = ({ marks }: UsersAnswer, isOwn: boolean): string[] => [
  ...new Set(
    marks
      .filter((mark) => mark.isOwn === isOwn)
      .map(({ kind, name }) => (isOwn ? `${kind} ${name}`.trim() : kind)),
  ),
];

const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);

/** Compares the bars and the totals with the counts that the client keeps for itself. */
async function expectOwnCounts(): Promise<void> {
  const { bars, totals } = await ask();
  const { results } = (await world.order({ ask: 'load' })).load!;
  const answered = totals.filter(({ result }) => typeof result === 'number');
  expect(Object.fromEntries(answered.map(({ result, calls }) => [result, calls]))).toEqual(
    Object.fromEntries(
      results.flatMap(({ status, calls }) => (status > 0 ? [[status, calls]] : [])),
    ),
  );
  expect([sum(bars.map((bar) => bar.succeeded)), sum(bars.map((bar) => bar.failed))]).toEqual(
    [false, true].map((isFailed) =>
      sum(results.map(({ status, calls }) => (hasFailed(status) === isFailed ? calls : 0))),
    ),
  );
  expect(sum(totals.map(({ calls }) => calls))).toBe(sum(results.map(({ calls }) => calls)));
}

async function open(seed: number): Promise<void> {
  world.boot({ cluster: 'mixed', seed });
  for (const line of APP) await world.run(line);
  await world.advance(40);
  url = (await world.run(`kubectl get svc web -o jsonpath='{..ingress[0].ip}'`)).output.trim();
}

describe('[WO14] what users get', () => {
  beforeAll(async () => {
    await open(1);
    restore = world.save();
  });
  beforeEach(() => restore());

  it('is nothing before a load, and then a success', async () => {
    expect(await ask()).toBeUndefined();
    await send(0);
    expect((await ask()).headline).toEqual({ is: 'waiting' });
    await world.advance(10);
    const users = await ask();
    expect(users).toMatchObject({
      headline: { is: 'good' },
      rate: 10,
      reached: undefined,
      pod: '',
    });
    expect(users.until - users.from).toBe(120e6);
    expect(users.medianUs).toBeGreaterThan(0);
    expect(words(users, true)).toEqual(['start']);
  });

  it('tells a dead node from its power to its replaced Pod, also after a seek and a reload', async () => {
    await send(10, { perSecond: 5 });
    await power('stop', 'worker-3', 20);
    const failing = await ask();
    expect(failing.headline).toMatchObject({
      is: 'failing',
      percent: expect.closeTo(55, -1.7),
      us: expect.closeTo(20e6, -6.5),
    });
    await world.advance(380);
    const users = await ask();
    expect(users.headline).toMatchObject({
      is: 'failed',
      cause: { kind: 'notReady', name: 'worker-3' },
    });
    expect(users.bars[0]!.failed).toBe(0);
    expect(words(users, true)).toEqual(['start', 'nodeOff worker-3']);
    expect(words(users, false)).toEqual(['notReady', 'endpoints', 'evicted', 'replaced']);
    await expectOwnCounts();

    const hidden = await ask({ hidesCauses: true });
    expect([words(hidden, false), hidden.headline]).toEqual([
      [],
      { ...users.headline, cause: undefined },
    ]);
    expect((await ask({ since: failing.now })).marks.filter(({ isOwn }) => isOwn)).toEqual([]);

    world.reload();
    expect(await ask()).toEqual(users);
    await world.frameAt(failing.now);
    expect(await ask()).toEqual(failing);
  });

  it('keeps an outage in the headline through its repair, but not through the next action', async () => {
    await send(5);
    await world.run('kubectl scale deployment web --replicas=0');
    await world.advance(15);
    expect((await ask()).headline).toMatchObject({ is: 'failing', percent: 100 });
    await world.run('kubectl scale deployment web --replicas=1');
    await world.advance(20);
    expect((await ask()).headline).toMatchObject({
      is: 'failed',
      percent: expect.closeTo(100, -1.3),
      cause: { name: 'web' },
    });
    await power('stop', 'control-plane', 10);
    await power('start', 'control-plane', 1);
    const users = await ask();
    expect(users.headline).toEqual({ is: 'good' });
    expect(words(users, true)).toEqual([
      'start',
      'scaled web',
      'planeOff control-plane',
      'planeOn control-plane',
    ]);
  });

  it('names a rollout, a mode, a drain and a zone as one action each', async () => {
    await send(3, { perSecond: 2 });
    await world.run('kubectl rollout restart deployment web');
    await world.advance(15);
    await command({ do: 'proxyMode', mode: 'ipvs' }, 5);
    await world.run('kubectl drain worker-2 --ignore-daemonsets --force');
    await world.advance(10);
    await power('stop', 'zone=zone-c', 1);
    const users = await ask();
    expect(words(users, true)).toEqual([
      'start',
      'rollout web',
      'mode ipvs',
      'drain worker-2',
      'zoneOff zone-c',
    ]);
    expect(users.modes.map(({ mode }) => mode)).toEqual(['iptables', 'ipvs']);
  });

  it('does not say what a puzzle has broken', async () => {
    const fault = { do: 'break', fault: COREDNS_FAULTS[0]!.id, machine: 'worker-1' } as const;
    await send(1);
    await command({ ...fault, step: 'puzzle' }, 0);
    await world.run('kubectl -n kube-system scale deployment coredns --replicas=0');
    await command({ ...fault, step: 'end' }, 3);
    expect(words(await ask({ hidesCauses: true }), true)).toEqual(['start', 'fault']);
  });

  it('[LD10] goes on across a change of rate, and counts the requests that were under way', async () => {
    await power('stop', 'worker-3', 0);
    await send(9.99);
    await send(9.99, { perSecond: 5 });
    await command({ do: 'stopLoad' }, 60);
    const users = await ask();
    expect(sum(users.totals.map(({ calls }) => calls))).toBe(100 + 50);
    expect(users.headline).toMatchObject({ is: 'failed', cause: undefined });
    expect(users.now - users.until).toBeGreaterThan(58e6);
  });

  it('[LD11] has ten times as many requests during a spike', async () => {
    await send(30, { perSecond: 2, spike: true });
    expect(await ask()).toMatchObject({ rate: 20, totals: [{ calls: 600 }] });
    await world.advance(60);
    const users = await ask();
    expect(users).toMatchObject({ rate: 2, reached: undefined, totals: [{ calls: 1260 }] });
    expect(words(users, true)).toEqual(['spike', 'spikeEnd']);
  });

  it('says when responses are slow, and when too few connections lower the rate', async () => {
    const slow = (target: string) =>
      command({ do: 'fault', fault: { kind: 'link', target, latencyMs: 100 } }, 0);
    await send(10, { perSecond: 20, connections: 1 });
    for (const node of ['worker-1', 'worker-2', 'worker-3']) await slow(node);
    await world.advance(15);
    const { headline, reached, medianUs } = await ask();
    expect(headline.is).toBe('slower');
    expect(medianUs).toBeGreaterThan(100_000);
    expect(reached).toBeLessThan(6);
  });

  it('[LD10] keeps thirty minutes, and only one time for each earlier second', async () => {
    await send(2000, { perSecond: 2 });
    const seconds = world.cluster.outside.loads.state.record.values();
    expect(seconds).toHaveLength(1801);
    expect(sum(seconds.map(({ us }) => us.length))).toBeLessThan(1830);
  });
});

it.each([2, 3])('has the clients’ own counts through the faults of seed %i', async (seed) => {
  await open(seed);
  const isFromPod = seed % 2 === 0;
  const node = (
    await world.run('kubectl get pod client -o jsonpath={.spec.nodeName}')
  ).output.trim();
  await send(
    4,
    isFromPod ? { command: ['curl', 'web.default'], pod: 'default/client', keepAlive: true } : {},
  );
  await world.run('kubectl rollout restart deployment web');
  await world.advance(8);
  await power('stop', node === 'worker-1' ? 'worker-2' : 'worker-1', 10);
  await command({ do: 'proxyMode', mode: 'userspace' }, 5);
  await world.run('kubectl scale deployment web --replicas=0');
  await world.advance(8);
  expect((await ask()).headline.is).toBe('failing');
  await expectOwnCounts();
});

it('marks the actions after a fault that a reload has cut off', async () => {
  await send(2);
  await command({ do: 'break', step: 'begin', fault: COREDNS_FAULTS[0]!.id, machine: 'cp-1' }, 3);
  await power('stop', 'worker-2', 1);
  expect(words(await ask(), true)).toContain('nodeOff worker-2');
});
