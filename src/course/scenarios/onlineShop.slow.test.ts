import { beforeAll, beforeEach, expect, it } from 'vitest';
import { checkManifests } from '../../clients/cli/run/checkManifests.ts';
import { openCluster } from '../../clients/library/openCluster.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { loadOf } from '../../worker/Pacer.ts';
import { COREDNS_FAULTS } from './faults/coreDns.ts';

const world = new LessonWorld();
let restore: () => void;
let url: string;

const output = async (line: string): Promise<string> => (await world.run(line)).output.trim();

const nodesOf = async (app: string): Promise<string[]> =>
  (await output(`kubectl -n shop get pods -l app=${app} -o jsonpath='{..nodeName}'`))
    .split(' ')
    .sort();

async function send(perSecond: number): Promise<void> {
  await world.order({ ask: 'command', command: { do: 'load', command: ['curl', url], perSecond } });
}

async function totals(): Promise<readonly [all: number, succeeded: number]> {
  const { results } = (await world.order({ ask: 'load' })).load!;
  const succeeded = results.find(({ status }) => status === 200)?.calls ?? 0;
  return [results.reduce((sum, { calls }) => sum + calls, 0), succeeded];
}

/** Runs the clock, and returns the percentage of the users' requests that failed meanwhile. */
async function failingFor(seconds: number): Promise<number> {
  const before = await totals();
  await world.advance(seconds);
  const after = await totals();
  return Math.round(100 - (100 * (after[1] - before[1])) / (after[0] - before[0]));
}

async function failingAfter(seconds: number): Promise<number> {
  await world.advance(seconds);
  return failingFor(5);
}

async function power(kind: 'stop' | 'start', target: string): Promise<void> {
  await world.advance(0.1);
  await world.order({ ask: 'command', command: { do: 'fault', fault: { kind, target } } });
}

beforeAll(async () => {
  const opened = openCluster({ scenario: 'mixed' });
  const files = [{ name: 'shop.yaml', text: await world.template('online-shop') }];
  const options = { ms: 60_000, namespace: 'default', strict: true };
  expect(await checkManifests(opened, files, options)).toMatchObject({ ok: true, problems: [] });
  world.boot({ cluster: 'mixed', seed: 1 });
  await world.order({ ask: 'restore', bytes: await opened.cluster.snapshot() });
  url = await output(`kubectl -n shop get svc web -o jsonpath='{..ingress[0].ip}'`);
  restore = world.save();
});

beforeEach(() => restore());

it('has web and catalog in every zone, and needs its database', async () => {
  const workers = ['worker-1', 'worker-2', 'worker-3'];
  expect([await nodesOf('web'), await nodesOf('catalog')]).toEqual([workers, workers]);
  await send(5);
  expect(await failingAfter(6)).toBe(0);
  await world.run('kubectl -n shop scale statefulset db --replicas=0');
  expect(await failingAfter(10)).toBe(100);
});

it('serves its users for ten minutes without a control plane, which then comes back', async () => {
  await send(1);
  await power('stop', 'control-plane');
  expect(await world.order({ ask: 'lastAction' })).toMatchObject({ what: 'stop.controlPlane' });
  expect(await failingFor(600)).toBe(0);
  const { etcds, apiServers, schedulers, controllerManagers } = world.cluster;
  const programs = [...etcds, ...apiServers, ...schedulers, ...controllerManagers];
  expect(programs.filter(({ up }) => up)).toEqual([]);
  await power('start', 'control-plane');
  expect(await failingFor(90)).toBe(0);
  expect(programs.filter(({ up }) => !up).map(({ name }) => name)).toEqual([]);
  expect(await output('kubectl get nodes')).not.toContain('NotReady');
});

it('starts no program of the control plane on a machine that is off', async () => {
  await power('stop', 'cp-3');
  await power('stop', 'control-plane');
  await power('start', 'control-plane');
  await world.advance(30);
  expect(world.cluster.etcds.map(({ up }) => up)).toEqual([true, true, false]);
});

it('fails every request while the zone of its database is off, and recovers when that is on again', async () => {
  await send(5);
  const zone = 'zone=zone-c';
  await power('stop', zone);
  expect(loadOf(world.cluster)).toBe('countdown');
  expect(await failingAfter(70)).toBe(100);
  await power('start', zone);
  expect(await failingAfter(40)).toBe(0);
  expect(loadOf(world.cluster)).toBe('steady');
});

it('fails some requests after losing another node, until that is NotReady', async () => {
  await send(10);
  await power('stop', 'worker-2');
  const failing = await failingAfter(5);
  expect([failing > 30, failing < 80]).toEqual([true, true]);
  expect(await failingAfter(50)).toBe(0);
});

it('powers off the nodes that have the label of a zone now, also those of the control plane', async () => {
  await world.run('kubectl label node cp-1 worker-3 topology.kubernetes.io/zone=x --overwrite');
  await power('stop', 'zone=x');
  const off = world.cluster.kernels.filter(({ up }) => !up).map(({ machine }) => machine);
  expect(off).toEqual(['cp-1', 'worker-3']);
  await expect(power('stop', 'zone=y')).rejects.toThrow('no machine or process zone=y');
});

it('fails without DNS until that is repaired, and Undo names both steps', async () => {
  const { id: fault, breaks, mends } = COREDNS_FAULTS[0]!;
  const step = async (first: 'begin' | 'mend', lines: readonly string[]) => {
    const mark = { do: 'break', fault, machine: 'cp-1' } as const;
    await world.order({ ask: 'command', command: { ...mark, step: first } });
    await world.run(lines.join('\n'));
    await world.order({ ask: 'command', command: { ...mark, step: 'end' } });
    const { what } = (await world.order({ ask: 'lastAction' }))!;
    return [await failingAfter(25), what, await world.order({ ask: 'dnsFault' })];
  };
  await send(5);
  expect(await failingFor(2)).toBe(0);
  expect(await step('begin', breaks)).toEqual([100, 'breakDns', fault]);
  expect(await step('mend', mends)).toEqual([0, 'mendDns', null]);
});

it('is overloaded by ten times as many users, until its autoscaler has added Pods', async () => {
  await send(20);
  expect(await failingFor(50)).toBe(0);
  expect(await nodesOf('web')).toHaveLength(3);
  await send(200);
  expect(await failingAfter(10)).toBe(100);
  expect(await nodesOf('web')).toHaveLength(3);
  expect(await world.order({ ask: 'problems' })).toMatchObject([{ id: 'overloaded' }]);
  expect(await failingAfter(40)).toBe(0);
  expect(await world.order({ ask: 'problems' })).toEqual([]);
  expect(await nodesOf('web')).toHaveLength(9);
});
