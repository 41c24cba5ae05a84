import { expect, it, vi } from 'vitest';
import { chapterConfig } from '../../../course/lessons/lecture/chapterConfig.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { Rehearsal } from './Rehearsal.ts';
import { sceneSlides } from './sceneSlides.ts';

vi.mock('./sceneSlides.ts', () => ({ sceneSlides: vi.fn(async (_, slide: unknown) => [slide]) }));

/** The Service gets more endpoints some seconds after the request. */
const ACTIONS = `do: [
  { run: kubectl create deployment web --image=nginx, at: 10s },
  { run: kubectl expose deployment web --port=80 --cluster-ip=10.96.0.50, at: 12s },
  { run: kubectl scale deployment web --replicas=4, at: 40s },
  { command: { do: traffic, from: { at: node, name: worker-1 }, command: [curl, 10.96.0.50] }, at: 40.5s } ]`;
const SCENE = 'id: scene, kind: scene, scene: request, beat: last, text: T, at: 90s';

/** Returns the requests from which the scene is drawn. */
async function requestsOf(steps: string) {
  const read = readLecture(`{ id: l, title: T, chapters: [{ title: T, steps: [${steps}] }] }`);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const [world, chapter] = [new LessonWorld(), read.value.chapters[0]!];
  await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
  const slides = await new Rehearsal(read.value, world, new AbortController().signal).run(chapter);
  expect(slides.at(-1)![0]!.error).toBeUndefined();
  return vi.mocked(sceneSlides).mock.lastCall![2].requests;
}

it.each(['40.7s', '42s'])('draws the same request with and without a slide at %s', async (at) => {
  const alone = await requestsOf(`{ ${SCENE}, ${ACTIONS} }`);
  expect(alone.map(({ setting }) => setting.backends.filter((b) => b.eligible).length)).toEqual([
    1,
  ]);
  expect(
    await requestsOf(`{ id: a, kind: tour, text: T, at: ${at}, ${ACTIONS} }, { ${SCENE} }`),
  ).toEqual(alone);
});

it('draws a request whose packets are all lost', async () => {
  const request =
    '{ command: { do: traffic, from: { at: node, name: cp-1 }, command: [curl, -m, "2", 10.96.0.50] }';
  const requests = await requestsOf(`{ ${SCENE.replace('90s', '45s')}, do: [
    { run: kubectl create deployment web --image=nginx, at: 10s },
    { run: kubectl expose deployment web --port=80 --cluster-ip=10.96.0.50, at: 12s },
    ${request}, at: 38s },
    { command: { do: fault, fault: { kind: partition, target: cp-1 } }, at: 39s },
    ${request}, at: 40s } ] }`);
  expect(requests.map(({ ok }) => ok)).toEqual([true, false]);
});
