import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { stringify } from 'yaml';
import { PLACES } from '../../src/app/base/draw/fitPicture.ts';
import type { PlaceExample } from './placeExamples.ts';
import { SETUP } from './placeExamples.ts';

const SIZES = {
  laptop: { width: 1366, height: 641 },
  phone: { width: 390, height: 844 },
  slide: { width: 1280, height: 720 },
  column: { width: 720, height: 900 },
};

/** For each place: the window, the element that has the picture, and the least size of its text. */
const VISITS = {
  slide: ['slide', '.slide-picture', PLACES.slide],
  'upright slide': ['phone', '.slide-picture', PLACES.uprightSlide],
  page: ['laptop', '', PLACES.page],
  phone: ['phone', '', PLACES.page],
  'experiment on a slide': ['slide', '.experiment-picture', PLACES.slide],
  handout: ['slide', '.handout-row > .slide-copy', PLACES.print],
  'experiment in a handout': ['slide', '.handout .experiment-picture', PLACES.print],
  experiment: ['laptop', '.experiment-picture', PLACES.page],
  'experiment on a phone': ['phone', '.experiment-picture', PLACES.page],
  embed: ['column', '.experiment-picture', PLACES.page],
} as const;

/** A place that the page shows, and what is wrong with the picture there. */
export interface Visit {
  readonly place: keyof typeof VISITS;
  readonly faults: readonly string[];
}

/** The page has no view of its own for these. */
const ONLY_STILL = /^(objects|profiles|terminal|requests|picks|members)$/;
const DRAWN = '.experiment[aria-busy=false]';

const packed = (text: string): string => `1.${deflateRawSync(text).toString('base64url')}`;

function documentsOf({ picture, action, leader }: PlaceExample) {
  const start = leader ? { cluster: 'default' } : { cluster: 'small', steps: SETUP };
  const readings = leader && { leader: { cel: `leaders['${leader}']` } };
  const experiment = stringify({
    id: 'example',
    question: 'What happens?',
    start,
    controls: [{ id: 'mode', sets: 'mode', values: ['iptables', 'ipvs'] }],
    compare: { mode: 'ipvs' },
    action: { label: 'Run', let: readings, steps: [action] },
    duration: '25s',
    picture,
  });
  const [kind, actions] =
    'scene' in picture ? ['scene', [action]] : ['tour', [action, { wait: '9s' }]];
  const steps = [
    { id: 'picture', kind, text: 'The picture', let: readings, do: actions, ...picture },
    { id: 'runs', kind: 'experiment', text: 'The experiment', experiment: 'example' },
  ];
  const chapters = [{ title: 'One', start, steps }];
  const lecture = stringify({
    id: 'talk',
    title: 'Talk',
    chapters,
    files: { example: experiment },
  });
  return { experiment: packed(experiment), lecture: packed(lecture) };
}

async function visit(page: Page, place: Visit['place'], subject: RegExp): Promise<Visit> {
  const [size, selector, { leastText }] = VISITS[place];
  await page.setViewportSize(SIZES[size]);
  const { faults, texts } = await page.evaluate((given) => window.gallery.inspect(...given), [
    selector,
    leastText,
  ] as const);
  const lines = faults.map(({ kind, where, detail }) => `${kind} | ${where} | ${detail}`);
  if (!subject.test(texts.join(' '))) lines.push(`subject | ${subject} is not in view`);
  return { place, faults: lines };
}

/** Takes an example through every place where its picture can appear, and yields while it is shown there. */
export async function* visitPlaces(
  page: Page,
  address: string,
  example: PlaceExample,
): AsyncGenerator<Visit> {
  const { picture, subject } = example;
  const { experiment, lecture } = documentsOf(example);
  const slide = (step: string) =>
    page.locator(`[data-step^="${step}."][aria-busy=false]`).waitFor();
  await page.setViewportSize(SIZES.slide);
  await page.goto(`${address}?lang=en&paused=1#lecture=${lecture}`);
  await slide('picture');
  await page.keyboard.press('End');
  await page.locator(DRAWN).waitFor();
  yield visit(page, 'experiment on a slide', subject);
  // A scene is measured at its last beat.
  await page.keyboard.press('PageUp');
  await slide('picture');
  yield visit(page, 'upright slide', subject);
  yield visit(page, 'slide', subject);

  await page.keyboard.press('p');
  await page.locator('.handout[aria-busy=false]').waitFor();
  yield visit(page, 'handout', subject);
  yield visit(page, 'experiment in a handout', subject);

  if ('view' in picture && !ONLY_STILL.test(String(picture.view))) {
    await page.keyboard.press('Escape');
    await slide('picture');
    await page.keyboard.press('Escape');
    await page.locator('.lecture-live').waitFor();
    await page.goto(await page.evaluate(() => window.gallery.link()));
    await page.locator('main[aria-busy=false]').waitFor();
    yield visit(page, 'page', subject);
    yield visit(page, 'phone', subject);
  }

  await page.goto(`${address}?lang=en&experiment=example#experiment=${experiment}`);
  await page.locator(DRAWN).waitFor();
  yield visit(page, 'experiment', subject);
  yield visit(page, 'experiment on a phone', subject);
  await page.goto(`${address}?lang=en&embed=experiment#experiment=${experiment}`);
  await page.locator(DRAWN).waitFor();
  yield visit(page, 'embed', subject);
}
