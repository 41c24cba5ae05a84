import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { conclusionOf } from './conclusionOf.ts';
import type { Story } from './Hop.ts';
import { Stories } from './Stories.ts';

/** Runs the solution of a task, and returns its stories in order. */
async function storiesOf(id: string, task: number): Promise<readonly Story[]> {
  const path = new URL(`../../../course/scenarios/courses/cluster/${id}.yaml`, import.meta.url);
  const read = readLesson(readFileSync(path, 'utf8'));
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const world = new LessonWorld();
  const attempt = await world.open(read.value, task);
  const since = world.now;
  expect((await attempt.solve()).ok).toBe(true);
  await world.advance(90);
  const stories = new Stories();
  const all = new Map<number, Story>();
  for (const row of await world.order({ ask: 'trace', limit: 20_000 })) {
    if (row.at >= since) stories.push([row]);
    if (stories.newest) all.set(stories.newest.root, stories.newest);
  }
  return [...all.values()];
}

it('shows no error in a correct upgrade', async () => {
  const hops = (await storiesOf('upgrade', 0)).flatMap((story) => story.hops);
  expect(hops.map((h) => h.code)).toContain('kubeadm.upgrade.etcd');
  expect(hops.filter((h) => h.failed)).toEqual([]);
});

it('ends a join on the machine that has joined, and not before', async () => {
  expect((await storiesOf('join', 0)).map(conclusionOf)).toEqual([
    undefined,
    { code: 'done.joined', machine: 'node-a' },
  ]);
});

it('ends a restore of etcd on the restore, without an error', async () => {
  const last = (await storiesOf('etcd-restore', 2)).at(-1)!;
  expect(conclusionOf(last)).toEqual({ code: 'done.restored', machine: 'cp-1' });
  expect(last.hops.filter((h) => h.failed)).toEqual([]);
});
