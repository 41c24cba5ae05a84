import { expect, it, vi } from 'vitest';
import type { Fault } from '../../engine/api/ClusterCommand.ts';
import { startConfig } from '../../course/lessons/startConfig.ts';
import type { NodeRow } from '../../protocol/rows.ts';
import { bootedRun } from '../../tooling/testing/booted.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { Observer } from '../Observer.ts';

vi.setConfig({ testTimeout: 120_000 });

const target = 'worker-1';
const POWER_OFF: Fault = { kind: 'stop', target, how: 'power' };

/** Returns a cluster whose node has a Pod for each toleration, in seconds. Undefined tolerates for ever. */
async function withPods(...tolerated: (number | undefined)[]) {
  const world = new LessonWorld();
  const run = bootedRun(startConfig({ cluster: 'default', seed: 1 }));
  world.resume(run);
  for (const [i, tolerationSeconds] of tolerated.entries()) {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds }];
    const overrides = JSON.stringify({ spec: { nodeName: target, tolerations } });
    await world.type(`kubectl run web-${i} --image=nginx --overrides='${overrides}'`);
  }
  await world.advance(15);
  const observer = new Observer(run.cluster);
  let row = observer.base().nodes.find(({ name }) => name === target)!;
  const after = async (seconds: number): Promise<NodeRow> => {
    await world.advance(seconds);
    return (row = observer.changes().nodes.findLast(({ name }) => name === target) ?? row);
  };
  return {
    world,
    after,
    justBefore: (at: number) => after((at - world.now) / 1e6 - 0.3),
    cause: (fault: Fault) => world.order({ ask: 'command', command: { do: 'fault', fault } }),
    evicted: async () =>
      (await world.type('kubectl get pods')).output.match(/Terminating/g)?.length ?? 0,
  };
}

it.each<[number, Fault]>([
  [1, POWER_OFF],
  [4, POWER_OFF],
  [6, { kind: 'partition', target }],
  [9, { kind: 'stop', target: `${target}/kubelet` }],
])('[WO115] counts to NotReady and to each eviction, after %i s and %j', async (delay, fault) => {
  const { world, after, justBefore, cause, evicted } = await withPods(20, 20, 45, undefined);
  expect((await after(delay)).wait).toBeUndefined();
  await cause(fault);
  const { wait: first } = await after(0.1);
  const silentAt = world.now;
  expect(first?.what).toBe('notReady');
  expect(await justBefore(first!.until)).toMatchObject({ status: 'Ready', wait: first });
  expect((await after(0.6)).status).toBe('Unknown');
  for (const count of [2, 1]) {
    const { wait } = await after(1);
    expect(wait).toMatchObject({ what: 'eviction', count });
    await justBefore(wait!.until);
    const before = await evicted();
    await after(0.8);
    expect(await evicted()).toBe(before + count);
  }
  expect((await after(1)).wait).toBeUndefined();
  const { nodes } = await world.frameAt(silentAt);
  expect(nodes.find(({ name }) => name === target)?.wait).toEqual(first);
});

it('[WO115] stops counting at power on, and counts for a taint that was set by hand', async () => {
  const { world, after, cause } = await withPods(300);
  for (const seconds of [10, 70]) {
    await cause(POWER_OFF);
    expect((await after(seconds)).wait).toBeDefined();
    await cause({ kind: 'start', target });
    for (let i = 0; i < 300; i++) expect((await after(0.1)).wait).toBeUndefined();
  }
  await world.type(`kubectl taint node ${target} repair:NoExecute`);
  expect((await after(1)).wait).toMatchObject({ what: 'eviction', count: 1 });
});
