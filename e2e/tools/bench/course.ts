// Opening and reading the course: `npm run bench -- course`.
import { readdirSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { articleFile } from '../../../src/app/base/link/articleFile.ts';
import { heaps } from './heaps.ts';
import { markShown, report, timeOfMark, wait } from './shared.ts';
import type { SlowServer } from './slowLink.ts';
import { measureByTurns } from './slowRounds.ts';

const PASSAGE = '[data-id="reader/passage"]';
const PICTURE = '[data-id="reader/picture"]';

/** A reader who only skims stays this long at a paragraph, ms. */
const SKIM_MS = 1000;

const LINKS = {
  page: ['?panel=lessons', '[data-id="course/start"]'],
  text: ['?lecture=chapter-controllers&read=1', PASSAGE],
  picture: ['?lecture=chapter-controllers&read=1&step=number', `${PICTURE}[data-step="number.1"]`],
} as const;

const FIGURES = {
  page: 'the course page is readable',
  text: "a chapter's text is readable",
  shared: 'the same from the link that Share gives',
  picture: "a chapter's first live picture is drawn",
};

async function timeLinks(browser: Browser, server: SlowServer, locale: string) {
  const time = async ([query, selector]: readonly [string, string]): Promise<number> => {
    const page = await browser.newPage({ locale });
    await page.addInitScript(markShown, selector);
    await page.goto(server.url + query, { waitUntil: 'commit' });
    const shownAt = await timeOfMark(page, 'done');
    await page.close();
    return shownAt;
  };
  const file = articleFile('chapter-controllers', locale.slice(0, 2));
  // Older releases have no such page, and share the other link.
  const hasPage = server.has(file);
  return {
    page: await time(LINKS.page),
    text: await time(LINKS.text),
    shared: await time(hasPage ? [file, PASSAGE] : LINKS.text),
    picture: await time(LINKS.picture),
  };
}

for (const locale of ['en-US', 'ko-KR'])
  test(`course article-link ${locale}`, async ({ browser }) => {
    await measureByTurns('course', locale, FIGURES, (server) => timeLinks(browser, server, locale));
  });

/** Runs in the page: goes to the next paragraph, and returns the ms until its picture is drawn. */
async function readOn([passage, picture]: readonly string[]): Promise<number | undefined> {
  const passages = () => [...document.querySelectorAll<HTMLElement>(passage!)];
  const next = passages().findIndex(({ ariaCurrent }) => ariaCurrent) + 1;
  const skip = document.querySelector<HTMLElement>('[data-id="guess/skip"]');
  const start = performance.now();
  if (next < passages().length) passages()[next]!.focus();
  else if (skip) skip.click();
  else return undefined;
  do await new Promise(requestAnimationFrame);
  while (!document.querySelector(`${picture}[data-step="${passages()[next]?.dataset['step']}"]`));
  return performance.now() - start;
}

async function readLecture(page: Page, id: string): Promise<readonly number[]> {
  await page.goto(`/?lecture=${id}&read=1&lang=en`);
  await page.evaluate(() => window.kubarium.ready);
  const times: number[] = [];
  for (;;) {
    await wait(SKIM_MS);
    const time = await page.evaluate(readOn, [PASSAGE, PICTURE]);
    if (time === undefined) return times;
    times.push(time);
  }
}

test('course reading', async ({ page }) => {
  test.slow();
  const lectures = readdirSync('src/course/scenarios/lectures').flatMap(
    (file) => /^(chapter-.+)\.yaml$/.exec(file)?.[1] ?? [],
  );
  const cdp = await page.context().newCDPSession(page);
  const times: number[] = [];
  const sizes: number[] = [];
  for (const id of [...lectures, lectures[0]!]) {
    times.push(...(await readLecture(page, id)));
    sizes.push(Object.values(await heaps(cdp)).reduce((sum, bytes) => sum + bytes / 1e6, 0));
  }
  const follows = `from a paragraph to its picture, median of ${times.length}`;
  report(figure('course-follow', follows, median(times), { unit: 'ms', target: '<= 100' }));
  const largest = 'the heaps of page and worker at the end of a chapter, at most';
  report(figure('course-memory', largest, Math.max(...sizes), { unit: 'MB' }));
  const growth = 'the same for a chapter that is read again after all, relative to its first time';
  report(
    figure('course-growth', growth, sizes.at(-1)! / sizes[0]!, { unit: '', target: '<= 1.1' }),
  );
});
