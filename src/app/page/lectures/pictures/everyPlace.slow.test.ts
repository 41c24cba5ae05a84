import { createElement, type ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { runExperiment } from '../../../../course/lessons/experiment/runExperiment.ts';
import { chapterConfig } from '../../../../course/lessons/lecture/chapterConfig.ts';
import type { PicturedStep, StepOf } from '../../../../course/lessons/lecture/Lecture.ts';
import { drawing } from '../../../../course/lessons/lecture/picture.ts';
import { readLecture } from '../../../../course/lessons/lecture/readLecture.ts';
import { SCENE_NAMES } from '../../../../protocol/sceneNames.ts';
import { SUBVIEW_NAMES } from '../../../../protocol/subviews.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import {
  parseExperiment,
  SUPPLIES,
} from '../../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../../tooling/testing/experiments/HostWorker.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import type { PictureExample } from '../../../../tooling/testing/pictureExamples.ts';
import {
  exampleExperiment,
  exampleLecture,
  PICTURE_EXAMPLES,
} from '../../../../tooling/testing/pictureExamples.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { PicturePlace, PLACES } from '../../../base/draw/Place.ts';
import { startI18n } from '../../../base/i18n/startI18n.ts';
import type { Picture, PictureFacts } from '../../../base/picture/PictureEntry.ts';
import type { SceneFacts } from '../../../base/picture/SceneFacts.ts';
import { currentScreen } from '../../../base/screen/currentScreen.ts';
import { navigate } from '../../../base/screen/navigate.ts';
import { decodeScreen, encodeScreen } from '../../../base/screen/screenCodec.ts';
import { FIRST_SCREEN, shownFields } from '../../../base/screen/screenFields.ts';
import { mirror, readCluster } from '../../../base/stores/clusterStore.ts';
import type { ClusterFacts } from '../../../views/cluster/ClusterFacts.ts';
import { TerminalCard } from '../../../views/terminal/TerminalCard.tsx';
import { driver } from '../../../views/traffic/view/actions.ts';
import { loadPicture } from '../../pictures/loadPicture.ts';
import { pictureName } from '../../pictures/pictureTable.ts';
import { readRunPicture } from '../../pictures/readRunPicture.ts';
import { RunPicture } from '../../pictures/RunPicture.tsx';
import { currentPicture, loadCurrentPicture } from '../currentPicture.ts';
import { screenOfStep } from '../liveView.ts';
import { Rehearsal } from '../Rehearsal.ts';
import type { Slide } from '../Slide.ts';
import { factsOf, readSlide } from '../slideFacts.ts';
import { StepPicture } from './StepPicture.tsx';

const world = new LessonWorld();
connectSession(world);
const worker = new HostWorker();
const BOX = { width: 1184, height: 496 };

// The page is never rendered on a server, so its own subscriptions have no snapshot for that.
vi.mock('react', async (original) => ({
  ...(await original<object>()),
  useSyncExternalStore: (_: unknown, read: () => unknown) => read(),
}));
// Nothing can be measured here.
vi.mock('../../../base/kit/useSize.ts', () => ({ useSize: () => BOX }));

beforeAll(async () => {
  vi.stubGlobal('document', { documentElement: {} });
  await startI18n('en');
  vi.unstubAllGlobals();
});

function render(element: ReactElement): string {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
  try {
    return renderToStaticMarkup(element);
  } finally {
    vi.unstubAllGlobals();
  }
}

function lectureOf(example: PictureExample) {
  const read = readLecture(exampleLecture([example]));
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const chapter = read.value.chapters[0]!;
  return { lecture: read.value, chapter, step: chapter.steps[0] as PicturedStep | StepOf<'scene'> };
}

const nameIn = (example: PictureExample): string => pictureName(lectureOf(example).step);

/** Returns the last slide of an example, and leaves the page's cluster at its moment. */
async function rehearse(example: PictureExample): Promise<Slide> {
  const { lecture, chapter } = lectureOf(example);
  await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
  const [slides] = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
  const slide = slides!.at(-1)!;
  expect(slide.error).toBeUndefined();
  mirror(await world.frameAt(slide.at));
  return slide;
}

async function drawSlide(example: PictureExample, slide: Slide): Promise<string> {
  const { chapter, step } = lectureOf(example);
  const moment = { cluster: readCluster() };
  await readSlide(slide, { step, parts: chapter.parts }, { ...moment, order: world.order });
  expect(factsOf(slide)).not.toBeInstanceOf(Error);
  await loadPicture(step);
  const props = { step, slide, moment, language: 'en', box: BOX };
  return render(createElement(StepPicture, props));
}

/** The runner records Over time itself, so here it is read as a lesson would. */
async function readRun(example: PictureExample): Promise<PictureFacts> {
  const experiment = parseExperiment(exampleExperiment(example));
  const run = await runExperiment(
    experiment,
    {},
    { ...SUPPLIES, worker, readPicture: readRunPicture },
  );
  if (!run.time) return run.picture!;
  expect(run.time.recording!.subject).toBe(example.picture['subject']);
  return (await readRunPicture(experiment.picture, world.order))({ output: '' });
}

/** Goes live, and then opens the page's URL on a page that has forgotten everything. */
async function goLiveAndReload(step: Parameters<typeof screenOfStep>[0]) {
  navigate(FIRST_SCREEN);
  navigate(await screenOfStep(step, {}));
  const query = new URLSearchParams(encodeScreen(shownFields(currentScreen())));
  navigate(FIRST_SCREEN);
  navigate(decodeScreen(query));
  await loadCurrentPicture();
  return currentPicture();
}

/** The page has no place for these fields, and these pictures go live in a view of their subject. */
const OF_SLIDES = ['focus', 'stop', 'members'];
const STILL_ONLY =
  /^(view:(service|objects|profiles|terminal|requests|picks|members)|scene:(?!rollout))/;

it('has an example of every picture', () => {
  const pictures = [
    ...drawing.view.wrapped.options.map((view) => ({ view })),
    ...SUBVIEW_NAMES.map((show) => ({ show })),
    ...SCENE_NAMES.map((scene) => ({ scene })),
  ];
  expect(new Set(PICTURE_EXAMPLES.map(nameIn))).toEqual(
    new Set(pictures.map((picture) => pictureName(picture as Picture))),
  );
});

const SAMPLE = PICTURE_EXAMPLES.filter(({ picture }) =>
  /CronJob|"path"|"rules".*Node|"matrix"|"schedule"/.test(JSON.stringify(picture)),
);

describe.each(sweep(PICTURE_EXAMPLES, SAMPLE))(
  'the picture $picture',
  { timeout: 60_000 },
  (example) => {
    let slide: Slide;
    beforeAll(async () => void (slide = await rehearse(example)), 60_000);

    it('draws its subject on a slide', async () => {
      const html = await drawSlide(example, slide);
      // On a slide, the page replays Over time once it is drawn.
      expect(html.includes('skeleton')).toBe(nameIn(example) === 'show:time');
      expect(html).toContain(example.shows);
    });

    it('draws the same subject in an experiment', async () => {
      const facts = await readRun(example);
      expect(facts.picture).toMatchObject(example.picture);
      await loadPicture(facts.picture);
      const html = render(
        createElement(
          PicturePlace,
          { value: PLACES.slide },
          createElement(RunPicture, { facts, box: BOX }),
        ),
      );
      expect(html).not.toContain('skeleton');
      expect(html).toContain(example.shows);
      const { beats, resting } = slide.scene ? (facts.facts as SceneFacts<unknown>) : {};
      const names = slide.scene?.beats.map(({ name }) => name) ?? [undefined];
      expect(names).toContain(beats?.[resting!]!.name);
    });

    it('keeps its parameters when it goes live and the page is reloaded', async () => {
      const written = Object.entries(example.picture).filter(([name]) => !OF_SLIDES.includes(name));
      const kept = STILL_ONLY.test(nameIn(example))
        ? written.filter(([name]) => name === 'select')
        : written;
      const live = await goLiveAndReload(lectureOf(example).step);
      expect({ view: 'cluster', ...live }).toMatchObject(Object.fromEntries(kept));
    });
  },
);

it('draws no rule on a recorded question until it is answered', { timeout: 60_000 }, async () => {
  const example = {
    picture: { view: 'cluster' },
    shows: 'zeta',
    do: [{ run: 'kubectl create namespace team --as=jane', mayFail: true }],
  };
  const asked = await rehearse(example);
  const { chapter, step } = lectureOf(example);
  const question = { ...step, kind: 'question', options: [] } as unknown as PicturedStep;
  const effectsOn = async (slide: Slide) => {
    const page = { cluster: readCluster(), order: world.order };
    await readSlide(slide, { step: question, parts: chapter.parts }, page);
    return ((factsOf(slide) as PictureFacts).facts as ClusterFacts).rules.effects;
  };
  expect(await effectsOn({ ...asked, step: question })).toBeUndefined();
  expect(await effectsOn({ ...asked, step: question, answer: 'no' })).toBeDefined();
});

it.each([
  ['race', 'nftables'],
  ['load', 'no Service to call'],
  ['path', 'no Service to call'],
  ['rules', 'KUBE-SERVICES'],
])(
  'draws the view %s of a cluster without any Service to call',
  async (view, shows) => {
    const steps = [{ run: 'kubectl delete service kube-dns -n kube-system' }, { wait: '2s' }];
    const example = { picture: { view }, shows, cluster: 'small', do: steps };
    expect(await drawSlide(example, await rehearse(example))).toContain(shows);
  },
  60_000,
);

it('keeps a long output legible on a slide', () => {
  const props = {
    facts: 'line\n'.repeat(400),
    picture: { lines: [] },
    place: { ...PLACES.slide, box: BOX },
    isAlone: false,
  };
  const card = createElement(TerminalCard, props);
  expect(render(createElement(PicturePlace, { value: PLACES.slide }, card))).toContain(
    'font-size:12px',
  );
});

it('enlarges a short output that wraps anyway, and colors a continued command', () => {
  const facts = `$ true &&\n  cat log\n${'word '.repeat(50)}`;
  const card = createElement(TerminalCard, {
    facts,
    picture: { lines: [] },
    place: { ...PLACES.slide, box: BOX },
    isAlone: true,
  });
  const markup = render(createElement(PicturePlace, { value: PLACES.slide }, card));
  expect(markup).toContain('font-size:28px');
  expect(markup.match(/class="command"/g)).toHaveLength(2);
});

describe('the Service of Traffic', { timeout: 60_000 }, () => {
  const example = { picture: { view: 'load', select: 'Service/default/zeta' }, shows: 'zeta' };
  beforeAll(() => rehearse(example), 60_000);

  it('is the one that a slide has named', async () => {
    await goLiveAndReload(lectureOf(example).step);
    expect((await driver.parties()).target!.name).toBe('zeta');
  });

  it('is in the URL once it is chosen', () => {
    navigate({ ...FIRST_SCREEN, view: 'traffic', tab: 'race' });
    driver.choice = { service: 'default/zeta', client: '' };
    expect(encodeScreen(shownFields(currentScreen()))).toMatchObject({ target: 'default/zeta' });
  });
});
