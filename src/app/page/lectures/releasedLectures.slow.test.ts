import { expect, it } from 'vitest';
import { chapterConfig } from '../../../course/lessons/lecture/chapterConfig.ts';
import type { PicturedStep } from '../../../course/lessons/lecture/Lecture.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { Rehearsal } from './Rehearsal.ts';

const RECORDED = String(releasedSample('1.1.0-shop.lecture.yaml'));

/** The lecture without the command that needs its database, whose volume PostgreSQL 18 refuses. */
const SHOP = RECORDED.replace(
  /run: kubectl exec (db-\S+) -- pg_isready/,
  'run: kubectl get pod $1',
);

/** Each ConfigMap draws random numbers, so that all generated names change. */
function perturbed(configMaps: number, source = SHOP): string {
  const run = `for n in $(seq ${configMaps}); do kubectl create configmap extra-$n; done`;
  return source.replace(/seed: \d+/, `$&, steps: [{ run: '${run}' }]`);
}

/** Returns the slides, each with its selected Pod and the Pods at its moment. */
async function play(source: string, world = new LessonWorld()) {
  const read = readLecture(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const chapter = read.value.chapters[0]!;
  await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
  const steps = await new Rehearsal(read.value, world, new AbortController().signal).run(chapter);
  const slides = [];
  for (const [i, slide] of steps.flat().entries()) {
    await world.order({ ask: 'seek', at: slide.at, branch: 0 });
    const { select = '' } = (slide.step ?? chapter.steps[i] ?? {}) as PicturedStep;
    const pods = (await world.run('kubectl get pods --no-headers --show-labels')).output.split(
      '\n',
    );
    const selected = pods.find((pod) => select === `Pod/default/${pod.split(' ')[0]}`);
    const ready = pods.filter((pod) => /1\/1 +Running +0 /.test(pod)).length;
    slides.push({ ...slide, ready, selected, problem: slide.error ?? slide.difference });
  }
  return slides;
}

it.each(sweep([0, 1, 5], [0, 5]))(
  'a lecture of 1.1.0 tells its story after %i extra objects',
  async (count) => {
    const slides = await play(count > 0 ? perturbed(count) : SHOP);
    const [, replaced, updated, exposed] = slides;
    expect(slides.flatMap(({ problem }) => problem ?? [])).toEqual([]);
    expect(slides.map(({ ready }) => ready)).toEqual([3, 3, 3, 4]);
    const [, deleted] = /pod "(\S+)" deleted/.exec(replaced!.output!)!;
    if (count > 0) expect(SHOP).not.toContain(deleted);
    expect(replaced!.text).toContain(deleted);
    expect(replaced!.selected).toMatch(/ 2\ds /);
    expect(updated!.selected).toContain('role=kept');
    expect(updated!.output).toContain(`pods "${deleted}" not found`);
    expect(updated!.output).toContain('pods "web-57cb57466d-n6qzz" not found');
    expect(exposed!.output).toContain('200 OK');
  },
);

it('a lecture of 1.2.0 rebuilds its image although its containers have other IDs', async () => {
  const recorded = String(releasedSample('1.2.0-build.lecture.yaml'));
  const source = perturbed(1, recorded.replace(/engine: \w+/, 'engine: other'));
  const world = new LessonWorld();
  const slides = await play(source, world);
  expect(slides.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  const { output } = await world.run('docker run --rm team/shop:v1 cat /server.js');
  expect(output).toContain('createServer');
});

it('keeps the slides of a lecture whose database fails now, and names the command', async () => {
  const slides = await play(RECORDED);
  expect(slides.map(({ ready }) => ready)).toEqual([3, 3, 3, 4]);
  expect(slides.flatMap(({ error }) => error ?? [])).toEqual([]);
  expect(slides[2]!.difference).toMatch(/pg_isready\n.*container not found/);
});

it('finds Pods whose names this seed never draws', async () => {
  const slides = await play(SHOP.replaceAll('49m8x', 'bbbbb').replaceAll('g974j', 'ccccc'));
  expect(slides.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  expect(slides[2]!.selected).toContain('role=kept');
});

it('postpones what follows a command that takes longer now', async () => {
  const slides = await play(SHOP.replace(/^( +)replicas: 3$/m, '$&\n$1minReadySeconds: 12'));
  expect(slides.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  expect(slides[2]!.output).toContain('successfully rolled out');
  expect(slides.map(({ ready }) => ready)).toEqual([3, 3, 3, 4]);
});

it('names a command that fails now on its slide, and goes on', async () => {
  const slides = await play(SHOP.replace('label pod', 'label service'));
  expect(slides.flatMap(({ error }) => error ?? [])).toEqual([]);
  expect(slides[2]!.difference).toMatch(/^kubectl label service .*\n.*NotFound/);
  expect(slides[3]).toMatchObject({ problem: undefined, ready: 4 });
});
