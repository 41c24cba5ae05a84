// The gallery's measurements on the real page: the main lessons of the course, and Present.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { parse } from 'yaml';
import type { CourseFile } from '../../../src/course/lessons/course/CourseFile.ts';
import { MAIN_PHASES } from '../../../src/course/lessons/course/Syllabus.ts';
import { sweep } from '../../../src/tooling/testing/sweep.ts';
import { loadEngine } from '../fixtures/loadEngine.ts';
import { chooseEntry } from '../fixtures/places.ts';
import { TaskStrip } from '../fixtures/TaskStrip.ts';
import { test } from '../fixtures/test.ts';
import { LANGUAGES } from './GalleryHost.ts';
import { lineOf } from './visitPlaces.ts';

/** For each place: the window, the element that has the picture, and the least size of a name. */
const PLACES = {
  lesson: {
    viewport: { width: 1366, height: 641 },
    selector: '.lesson-picture .map-area > .panel, .task-result',
    leastName: 12,
  },
  present: { viewport: { width: 1280, height: 720 }, selector: '.present', leastName: 16 },
  // Traffic draws one request's path at a fixed shape, which cannot drop detail.
  traffic: { viewport: { width: 1280, height: 720 }, selector: '.present', leastName: 12 },
};

type Place = (typeof PLACES)[keyof typeof PLACES];

const COURSE = new URL('../../../src/course/scenarios/course.yaml', import.meta.url);

/** The lessons of the sample. */
const SAMPLE = new Set(['first-deployment', 'first-config', 'build-image']);

let script = '';

test.beforeAll(async () => {
  const { build } = await import('vite');
  const entry = fileURLToPath(new URL('page/screens.ts', import.meta.url));
  const built = await build({
    configFile: false,
    logLevel: 'error',
    define: { 'process.env.NODE_ENV': '"production"' },
    build: { write: false, lib: { entry, name: 'screens', formats: ['iife'] } },
  });
  script = [built].flat().flatMap((one) => ('output' in one ? one.output[0].code : []))[0]!;
});

async function openPage(page: Page, { viewport }: Place, url: string): Promise<void> {
  await page.setViewportSize(viewport);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(url);
  await page.evaluate(script);
}

function inspect(page: Page, { selector, leastName }: Place, subject: readonly string[] = []) {
  return page.evaluate((given) => window.screens.inspect(...given), [
    selector,
    leastName,
    subject,
  ] as const);
}

/** Expects a picture without faults. Otherwise the test goes on, and keeps a screenshot. */
async function expectFlawless(
  page: Page,
  place: Place,
  name: string,
  subject?: readonly string[],
): Promise<readonly string[]> {
  const { texts, faults } = await inspect(page, place, subject);
  if (faults.length > 0) await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  expect.soft(faults.map(lineOf), name).toEqual([]);
  expect.soft(texts, name).not.toEqual([]);
  return texts;
}

/** Runs in the page. Presses the Fast-forward button whenever there is one, until the task has ended. */
async function finishTask(): Promise<void> {
  const task = document.querySelector<HTMLElement>('[data-id="region/task"]')!;
  while (!/done|stuck/.test(task.dataset['phase']!)) {
    task.querySelector<HTMLElement>('[data-id="lesson/forward"]')?.click();
    await window.kubarium.shown();
  }
}

/** Goes to a lesson as Forward does, without loading the page again. */
async function moveToLesson(page: Page, lesson: string): Promise<void> {
  await page.evaluate((id) => {
    const url = new URL(location.href);
    if (url.searchParams.get('lesson') === id) return;
    history.pushState(
      { screen: '' },
      '',
      `?lang=${document.documentElement.lang}&details=0&pace=1&lesson=${id}`,
    );
    dispatchEvent(new PopStateEvent('popstate'));
  }, lesson);
}

async function measureLesson(page: Page, lesson: string): Promise<void> {
  const strip = new TaskStrip(page);
  const tasks = (await loadEngine()).tasksOf(lesson);
  await moveToLesson(page, lesson);
  for (const [index, { id, objects }] of tasks.entries()) {
    const measure = async (moment: string): Promise<void> => {
      await page.evaluate(() => window.kubarium.pause());
      await expectFlawless(page, PLACES.lesson, `${lesson}.${id} ${moment}`, objects);
    };
    if (index > 0) await strip.press('continue');
    await page.locator(`[data-id="task/${lesson}.${id}"][aria-current=true]`).waitFor();
    await measure('start');
    if ((await strip.part('option').count()) > 0) await strip.press('option');
    if ((await strip.region.getAttribute('data-phase')) === 'open') await strip.solve();
    await page.evaluate(finishTask);
    expect(await strip.region.getAttribute('data-phase'), `${lesson}.${id}`).toBe('done');
    await measure('end');
  }
}

const { chapters } = parse(readFileSync(COURSE, 'utf8')) as CourseFile;

for (const [index, chapter] of chapters.entries()) {
  const all = MAIN_PHASES.flatMap((phase) => chapter[phase] ?? []).flatMap(
    (key) => /^lesson\/(.+)/.exec(key)?.[1] ?? [],
  );
  const lessons = sweep(
    all,
    all.filter((lesson) => SAMPLE.has(lesson)),
  );
  const language = LANGUAGES[index % LANGUAGES.length]!;
  if (lessons.length === 0) continue;
  test(`the main tasks of the chapter ${chapter.id} begin and end with a legible picture`, async ({
    page,
  }) => {
    test.slow();
    await openPage(page, PLACES.lesson, `/?lang=${language}&details=0&pace=1&lesson=${lessons[0]}`);
    for (const lesson of lessons) await measureLesson(page, lesson);
  });
}

/** What is presented: its screen, the key that leads to its end, and a name that it then shows. */
const PRESENTED = [
  ['the map', 'view=cluster', 'End', 'seats'],
  ['the overview', 'view=application', '', 'seats'],
  ['a focus', 'view=application&focus=Deployment/cinema/booking', '', 'SEATS_URL'],
  ['Traffic', 'view=traffic&target=cinema/frontend', 'Space', 'frontend'],
] as const;

async function present(page: Page, screen: string, language: string): Promise<void> {
  const url = `/?lang=${language}&details=0&paused=1&${screen}#template=cinema&wait=60s`;
  await openPage(page, PLACES.present, url);
  await page.evaluate(() => window.kubarium.ready);
  await chooseEntry(page, 'present/screen');
  await page.locator('.present[aria-busy=false]').waitFor();
}

for (const [index, [subject, screen, key, name]] of PRESENTED.entries())
  for (const language of sweep<readonly string[]>(LANGUAGES, [
    LANGUAGES[index % LANGUAGES.length]!,
  ]))
    test(`Present shows ${subject} of ten workloads legibly, in ${language}`, async ({ page }) => {
      await present(page, screen, language);
      const place = subject === 'Traffic' ? PLACES.traffic : PLACES.present;
      let texts = await expectFlawless(page, place, `${subject} ${language} start`);
      if (key) {
        await page.keyboard.press(key);
        texts = await expectFlawless(page, place, `${subject} ${language} end`);
      }
      expect(texts.join(' ')).toContain(name);
    });

const CARD = 'Deployment/cinema/seats';

/** Styles that are added to a flawless overview, and the fault that each causes. */
const PLANTED = [
  // This size would do for any text but a name.
  ['.ov-name { font-size: 15px !important }', /^tiny .* "seats" has 15.0 px/],
  ['.ov-name { width: 1.5em; overflow: hidden }', /^clipped .* "seats" is cut by/],
  ['.ov-disc { scale: 3; z-index: 1 }', /^clipped .* "seats" is partly under ov-disc/],
  ['translate: 0 100vh', /^outside \| Deployment\/cinema\/seats \| lacks/],
] as const;

test('the measurement finds each fault that is planted in the real page', async ({ page }) => {
  await present(page, 'view=application', 'en');
  const faults = async () => (await inspect(page, PLACES.present, [CARD])).faults.map(lineOf);
  expect(await faults()).toEqual([]);
  for (const [style, fault] of PLANTED) {
    const sheet = await page.addStyleTag({ content: `[data-id="${CARD}"] { ${style} }` });
    expect.soft(await faults(), style).toContainEqual(expect.stringMatching(fault));
    await sheet.evaluate((element: Element) => element.remove());
  }
});
