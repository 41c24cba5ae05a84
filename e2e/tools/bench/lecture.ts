// How a recorded lecture behaves as it grows: `npm run bench -- lecture`.
import type { Browser, Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { stringify } from 'yaml';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { longLecture, longRecording } from '../../../src/tooling/testing/longLecture.ts';
import { dropFiles } from '../../tests/fixtures/dropFiles.ts';
import { report } from './shared.ts';

const ROUNDS = Number(process.env['KUBARIUM_ROUNDS'] ?? 3);
const [SHORT, LONG] = [6, 60];
const NOTE = 'Ask where the new Pod goes, and why it goes there.';

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** Returns the ms from an action until a slide has its cluster and its picture. */
function timeSlide(page: Page, slide: number, act: () => Promise<unknown>): Promise<number> {
  const drawn = `[data-step="slide-${slide}.1"][aria-busy="false"] [data-id^="Pod/default/web-"]`;
  return timed(async () => {
    await act();
    await page.waitForFunction((selector) => document.querySelector(selector), drawn);
  });
}

async function openPage(page: Page): Promise<void> {
  await page.goto('/?lang=en&paused=1');
  // A hash waits for all of the worker's code.
  await page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.hash()));
}

async function timePlaying(browser: Browser, slides: number) {
  const page = await browser.newPage();
  await openPage(page);
  const file = stringify(JSON.parse(longLecture(slides, 'recorded')));
  const first = await timeSlide(page, 1, () =>
    dropFiles(page.locator('body'), [['long.yaml', file]]),
  );
  const end = await timeSlide(page, slides, () => page.keyboard.press('End'));
  const back = await timeSlide(page, slides - 1, () => page.keyboard.press('PageUp'));
  await page.close();
  return { first, end, back };
}

/** Returns the mean ms from a key in a note to the next paint. */
async function timeTyping(browser: Browser, slides: number): Promise<number> {
  const page = await browser.newPage();
  await page.addInitScript((recording) => {
    localStorage.setItem('kubarium.recording.1', recording);
    localStorage.setItem('kubarium.slideStrip', '1');
  }, longRecording(slides));
  await openPage(page);
  const thumbnails = page.locator('[data-id="recording/slide"]');
  await expect(thumbnails).toHaveCount(slides);
  await thumbnails.last().locator('.recorded-open').click();
  const notes = page.locator('[data-id="recording/slide-notes"]');
  // Unlike a teacher's recording, this one has no lecture file yet, which its first edit writes.
  await notes.fill('A');
  await notes.clear();
  await notes.click();
  const time = await timed(async () => {
    for (const key of NOTE) {
      await page.keyboard.press(key);
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => setTimeout(done))),
      );
    }
  });
  await expect(notes).toHaveValue(NOTE);
  await page.close();
  return time / NOTE.length;
}

test('lecture', async ({ browser }) => {
  const runs: Record<'slides' | 'first' | 'end' | 'back' | 'key', number>[] = [];
  for (let round = 0; round < ROUNDS; round++)
    for (const slides of round % 2 === 0 ? [SHORT, LONG] : [LONG, SHORT])
      runs.push({
        slides,
        key: await timeTyping(browser, slides),
        ...(await timePlaying(browser, slides)),
      });
  const of = (name: keyof (typeof runs)[number], slides: number): number =>
    median(runs.filter((run) => run.slides === slides).map((run) => run[name]));
  for (const [name, what] of [
    ['first', 'from dropping the file to the first slide'],
    ['end', 'End, pressed as soon as the first slide appears'],
    ['back', 'from the last slide to the one before it'],
    ['key', 'a key in a speaker note'],
  ] as const) {
    report(
      figure(`lecture-${name}`, `${what}, with ${LONG} slides`, of(name, LONG), { unit: 'ms' }),
    );
    if (name !== 'first' && name !== 'key') continue;
    const ratio = of(name, LONG) / of(name, SHORT);
    report(
      figure(`lecture-${name}-ratio`, `the same, relative to ${SHORT} slides`, ratio, {
        unit: '',
        target: '<= 1.2',
      }),
    );
  }
});
