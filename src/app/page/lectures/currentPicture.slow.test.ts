import { afterEach, expect, it } from 'vitest';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { startConfig } from '../../../course/lessons/startConfig.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { showClaim } from '../../base/stores/sceneStore.ts';
import { recallScene } from '../../views/scenes/recallScene.ts';
import { currentPicture, loadCurrentPicture } from './currentPicture.ts';
import { rememberView, screenOfStep } from './liveView.ts';
import { Rehearsal } from './Rehearsal.ts';
import type { Slide } from './Slide.ts';
import { navigate } from '../../base/screen/navigate.ts';

const world = new LessonWorld();
connectSession(world);

afterEach(() => showClaim());

function lectureOf(...fields: object[]) {
  const steps = fields.map((own, i) => ({ id: `step-${i}`, kind: 'tour', text: 'Text', ...own }));
  const read = readLecture(
    JSON.stringify({ id: 'own', title: 'Own', chapters: [{ title: 'One', steps }] }),
  );
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

async function rehearse(...fields: object[]) {
  const lecture = lectureOf(...fields);
  const chapter = lecture.chapters[0]!;
  await world.order({ ask: 'start', config: startConfig(chapter.start), paused: true });
  return new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
}

const create = (name: string) => [
  { run: `kubectl create deployment ${name} --image=nginx:1.27` },
  { wait: '20s' },
];
const beatOf = ({ scene }: Slide) => scene!.beats[scene!.beat];

it.each(['write', 'gates', 'reconcile', 'schedule'] as const)(
  'finds the open beat of %s again after a later action',
  async (scene) => {
    await rehearse({ do: create('web') });
    const open = (await recallScene(scene, {}))!;
    const [, second] = await rehearse({ do: create('web') }, { do: create('api') });
    showClaim({ owner: 'scene', scene: open, beat: 1 });
    await loadCurrentPicture();
    const [, , found] = await rehearse(
      { do: create('web') },
      { do: create('api') },
      currentPicture(second![0]!.at),
    );
    expect(found!.map(beatOf)).toEqual([open.beats[1]]);
    expect(found![0]!.scene!.beats).toEqual(open.beats);
  },
  60_000,
);

it.each([
  { details: true, namespace: 'shop' },
  { view: 'controlplane' },
  {
    view: 'application',
    show: 'time',
    subject: 'Deployment/shop/web',
    row: 'web-1',
    lane: 'cpu',
    closeup: '1~2.5',
  },
  { view: 'application', show: 'matrix', namespace: 'shop', cell: { from: 'a', to: 'b' } },
  { view: 'race', services: 5000 },
])('goes live in the view of %j, and then restores the previous view', async (fields) => {
  const restore = rememberView();
  navigate(await screenOfStep(lectureOf(fields).chapters[0]!.steps[0]!, {}));
  expect(currentPicture()).toEqual({ kind: 'tour', ...fields });
  restore();
  await loadCurrentPicture();
  expect(currentPicture()).toEqual({ kind: 'tour' });
});

it('names what a picture cannot show', async () => {
  expect(() => lectureOf({ light: ['kublet'] })).toThrow('kubelet');
  expect((await rehearse({ light: ['worker-9'] }))[0]![0]!.error).toMatch(/worker-9.*worker-1/);
  expect((await rehearse({ stop: 1 }))[0]![0]!.error).toContain('none has been sent');
}, 60_000);
