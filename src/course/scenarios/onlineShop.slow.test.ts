import { beforeAll, beforeEach, expect, it } from 'vitest';
import { checkManifests } from '../../clients/cli/run/checkManifests.ts';
import { openCluster } from '../../clients/library/openCluster.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { COREDNS_FAULTS } from './faults/coreDns.ts';

const world = new LessonWorld();
let restore: () => void;
let url: string;

const output = async (line: string): Promise<string> => (await world.run(line)).stdout.trim();

const nodesOf = async (app: string): Promise<string[]> =>
  (await output(`kubectl -n shop get pods -l app=${app} -o jsonpath='{..nodeName}'`))
    .split(' ')
    .sort();

async function send(perSecond: number): Promise<void> {
  await world.order({ ask: 'command', command: { do: 'load', command: ['curl', url], perSecond } });
}

/** Runs the clock, and returns the percentage of the users' requests that failed in the last five seconds. */
async function failingAfter(seconds: number): Promise<number> {
  await world.advance(seconds);
  const last = world.cluster.outside.loads.state.seconds
    .values()
    .filter(({ at }) => at > world.now - 5e6);
  const [failed, answered] = (['failed', 'answered'] as const).map((result) =>
    last.flatMap((second) => Object.values(second[result])).reduce((a, b) => a + b, 0),
  ) as [number, number];
  return Math.round((100 * failed) / (failed + answered));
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
  console.log(await output('kubectl get pods -A -o wide'));
  await send(5);
  expect(await failingAfter(6)).toBe(0);
  await world.run('kubectl -n shop scale statefulset db --replicas=0');
  expect(await failingAfter(10)).toBe(100);
});

it('serves its users for ten minutes without a control plane, which then comes back', async () => {
  await send(1);
  expect(await output('minikube node stop control-plane')).toContain('stopped the control plane');
  expect(await world.order({ ask: 'lastAction' })).toMatchObject({ what: 'stop.controlPlane' });
  for (let minute = 0; minute < 10; minute++) expect(await failingAfter(60)).toBe(0);
  const { etcds, apiServers, schedulers, controllerManagers } = world.cluster;
  const programs = [...etcds, ...apiServers, ...schedulers, ...controllerManagers];
  expect(programs.filter(({ up }) => up)).toEqual([]);
  await world.run('minikube node start control-plane');
  for (let i = 0; i < 24; i++) expect(await failingAfter(5)).toBe(0);
  expect(programs.filter(({ up }) => !up).map(({ name }) => name)).toEqual([]);
  expect(await output('kubectl get nodes')).not.toContain('NotReady');
});

it('starts no program of the control plane on a machine that is off', async () => {
  await world.run('minikube node stop cp-3; minikube node stop control-plane');
  await world.run('minikube node start control-plane');
  await world.advance(30);
  expect(world.cluster.etcds.map(({ up }) => up)).toEqual([true, true, false]);
});

it('fails requests while a zone is off, and recovers when it is on again', async () => {
  await send(5);
  const [db] = await nodesOf('db');
  const zone = 'zone=zone-' + 'abc'[Number(db!.at(-1)) - 1];
  await world.run(`minikube node stop ${zone}`);
  expect(await failingAfter(70)).toBe(100);
  await world.run(`minikube node start ${zone}`);
  expect(await failingAfter(40)).toBe(0);
});

it('powers off the nodes that have the label of a zone now, also those of the control plane', async () => {
  await world.run('kubectl label node cp-1 worker-3 topology.kubernetes.io/zone=x --overwrite');
  await world.run('minikube node stop zone=x');
  const off = world.cluster.kernels.filter(({ up }) => !up).map(({ machine }) => machine);
  expect(off).toEqual(['cp-1', 'worker-3']);
  expect(await world.run('minikube node stop zone=y')).toMatchObject({ exitCode: 1 });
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
  expect(await step('begin', breaks)).toEqual([100, 'breakDns', fault]);
  expect(await step('mend', mends)).toEqual([0, 'mendDns', null]);
});

it('is overloaded by ten times as many users, until its autoscaler has added Pods', async () => {
  await send(20);
  expect(await failingAfter(45)).toBe(0);
  expect(await nodesOf('web')).toHaveLength(3);
  console.log(await output('kubectl top nodes; kubectl -n shop get hpa'));
  await send(200);
  const t0 = performance.now();
  for (let i = 1; i <= 16; i++)
    console.log(i*5, await failingAfter(5), (await nodesOf('web')).length, world.cluster.runtimes.map((r) => r.containerd.state.cpuTasks.size).join(), JSON.stringify((await world.order({ask:'problems'})).map((p) => p.id)), Math.round(performance.now()-t0));
  console.log(await output('kubectl top nodes; kubectl -n shop get hpa'));
});
