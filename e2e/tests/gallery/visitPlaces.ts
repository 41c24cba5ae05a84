import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { PLACES } from '../../../src/app/base/draw/Place.ts';
import {
  exampleExperiment,
  exampleLecture,
  type PictureExample,
} from '../../../src/tooling/testing/pictureExamples.ts';
import type { PictureFault } from './Gallery.ts';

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
const SLIDE = '[data-step^="example-0."][aria-busy=false]';
const DRAWN = '.experiment[aria-busy=false]';

/** Returns a fault as a line of a report. */
export const lineOf = ({ kind, where, detail }: PictureFault): string =>
  `${kind} | ${where} | ${detail}`;
const packed = (text: string): string => `1.${deflateRawSync(text).toString('base64url')}`;

/** Returns a lecture that shows an example on a slide, and then as an experiment. */
function lectureOf(example: PictureExample): string {
  const lecture = JSON.parse(exampleLecture([example])) as { chapters: { steps: object[] }[] };
  const step = { id: 'runs', kind: 'experiment', text: 'Two runs', experiment: 'example' };
  lecture.chapters[0]!.steps.push({ ...step, values: { mode: 'nftables' } });
  return JSON.stringify({ ...lecture, files: { example: exampleExperiment(example) } });
}

/** Returns a short name for an example, such as `application-image-subject`. */
export function nameOf({ picture }: PictureExample): string {
  return Object.entries(picture)
    .map(([field, value]) => (/^(view|scene|show)$/.test(field) ? String(value) : field))
    .join('-');
}

/**
 * Takes an example through every place where its picture can appear, and yields while it is shown there.
 * `only` selects places by name.
 */
export async function* visitPlaces(
  page: Page,
  address: string,
  example: PictureExample,
  only = /./,
): AsyncGenerator<Visit> {
  const wanted = (...places: readonly Visit['place'][]) =>
    places.filter((place) => only.test(place));
  async function* visit(...places: readonly Visit['place'][]): AsyncGenerator<Visit> {
    for (const place of wanted(...places)) {
      const [size, selector, { leastText }] = VISITS[place];
      await page.setViewportSize(SIZES[size]);
      const { faults, texts } = await page.evaluate((given) => window.gallery.inspect(...given), [
        selector,
        leastText,
      ] as const);
      const lines = faults.map(lineOf);
      const subject = example.showsInBrowser ?? example.shows;
      const isShown = [texts.join(''), texts.join(' ')].some((text) => text.includes(subject));
      yield {
        place,
        faults: isShown ? lines : [...lines, `subject | "${subject}" is not in view`],
      };
    }
  }
  const press = async (key: string, awaited: string): Promise<void> => {
    await page.keyboard.press(key);
    await page.locator(awaited).waitFor();
  };
  await page.setViewportSize(SIZES.slide);
  await page.goto(`${address}?lang=en&paused=1#lecture=${packed(lectureOf(example))}`);
  await page.locator(SLIDE).waitFor();
  await press('End', DRAWN);
  yield* visit('experiment on a slide');
  // A scene is measured at its last beat.
  await press('PageUp', SLIDE);
  yield* visit('upright slide', 'slide');

  if (wanted('handout', 'experiment in a handout').length > 0) {
    await press('p', '.handout[aria-busy=false]');
    yield* visit('handout', 'experiment in a handout');
    await press('Escape', SLIDE);
  }

  const { view = '' } = example.picture as { view?: string };
  if (view && !ONLY_STILL.test(view) && wanted('page', 'phone').length > 0) {
    await press('Escape', '.live-tools[aria-busy=false]');
    await page.locator('[data-id="live/playground"]').click();
    await page.locator('.lecture-live').waitFor();
    await page.goto(await page.evaluate(() => window.gallery.link()));
    await page.evaluate(() => window.kubarium.ready);
    yield* visit('page', 'phone');
  }

  const experiment = `values=mode:nftables#experiment=${packed(exampleExperiment(example))}`;
  for (const [query, places] of [
    ['experiment=example', ['experiment', 'experiment on a phone']],
    ['embed=experiment', ['embed']],
  ] as const) {
    if (wanted(...places).length === 0) continue;
    await page.setViewportSize(SIZES[VISITS[places[0]][0]]);
    await page.goto(`${address}?lang=en&${query}&${experiment}`);
    await page.locator(DRAWN).waitFor();
    yield* visit(...places);
  }
}

/** Goes through a built-in lecture, and yields each slide's id and the faults of its picture. */
export async function* visitSlides(page: Page, address: string, lecture: string) {
  await page.setViewportSize(SIZES.slide);
  await page.goto(`${address}?lang=en&lecture=${lecture}`);
  for (let id = ''; ;) {
    const next = page.locator(`[data-step][data-id=lecture]:not([data-step="${id}"])`);
    id = (await next.and(page.locator('[aria-busy=false]')).getAttribute('data-step'))!;
    if (id.startsWith('recap.')) return;
    // A title has no picture, and so no faults.
    const { faults } = await page.evaluate((given) => window.gallery.inspect(...given), [
      '.slide-picture, .experiment-picture',
      PLACES.slide.leastText,
    ] as const);
    yield { id, faults: faults.map(lineOf) };
    await page.keyboard.press('PageDown');
  }
}
