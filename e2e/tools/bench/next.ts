// From item to item of the course: `npm run bench -- next`.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Page } from '@playwright/test';
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { heaps } from './heaps.ts';
import { BUILDS } from './page.config.ts';
import { report, wait } from './shared.ts';

/** Every n-th chapter is timed. With 1, two builds take 25 minutes. */
const EVERY = Number(process.env['KUBARIUM_EVERY'] ?? 4);
const STAY_MS = 5000;
const NEXT = '[data-id="course/skip"], [data-id="course/start"]';

/** Runs in the page: returns the time at which an item is on screen with its picture, in any release. */
function shownAt(left: string): number | false {
  const has = (selector: string): boolean => document.querySelector(selector) !== null;
  const query = new URLSearchParams(location.search);
  const name = ['section', 'chapter', 'experiment', 'lecture', 'lesson'].find((one) =>
    query.has(one),
  );
  const isLeft = name && new URL(left).searchParams.get(name) === query.get(name);
  if (isLeft || has('body[aria-busy], .skeleton, .dg:empty')) return false;
  const drawn = {
    chapter: '[data-id="course/start"]',
    experiment: '.experiment[aria-busy=false]',
    lecture: '.reader-picture[aria-busy=false]',
    lesson: `[data-id="region/task"]:not([data-phase=preparing]) [data-id^="task/${query.get('lesson')}."]`,
  }[name ?? ''];
  return has(drawn ?? '.lessons') && Date.now();
}

/** Presses Next, and returns the ms until the following item is shown. */
async function pressNext(page: Page): Promise<number> {
  const left = page.url();
  const pressed = await page.locator(NEXT).evaluate((link: HTMLElement) => {
    setTimeout(() => link.click());
    return Date.now();
  });
  const shown = await page.waitForFunction(shownAt, left, { timeout: 60_000 });
  const time = Number(await shown.jsonValue()) - pressed;
  process.stderr.write(`${time} ms to ${page.url()}\n`);
  return time;
}

/** Runs in the page before its scripts: counts the timers that are pending. */
function countTimers(): void {
  const pending = new Set<unknown>();
  const { setTimeout: after, setInterval: every, clearTimeout: clear } = window;
  const cancel = (id: number): void => {
    pending.delete(id);
    clear(id);
  };
  const counted =
    (start: typeof after) =>
    (work: (...all: unknown[]) => void, ms: number, ...rest: unknown[]) => {
      const id = start(() => {
        if (start === after) pending.delete(id);
        work(...rest);
      }, ms);
      pending.add(id);
      return id;
    };
  Object.assign(window, {
    pending,
    setTimeout: counted(after),
    setInterval: counted(every as typeof after),
    clearTimeout: cancel,
    clearInterval: cancel,
  });
}

/** Returns to the user's own cluster, pauses it, and counts what still runs. */
async function countAtRest(page: Page) {
  await page.locator('[data-id="button/my-cluster"]').click();
  await page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.pause()));
  await wait(STAY_MS);
  const timers = await page.evaluate(() => (Reflect.get(window, 'pending') as Set<unknown>).size);
  return { timers, workers: page.workers().length };
}

async function openOffline(page: Page, url: string): Promise<void> {
  await page.goto(`${url}?panel=lessons&chapter=why&lang=en`);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
}

test('next memory', async ({ page }) => {
  test.setTimeout(1_800_000);
  await page.addInitScript(countTimers);
  await openOffline(page, BUILDS[0]!.url);
  const before = await countAtRest(page);
  await page.goBack();
  await page.locator(NEXT).waitFor();
  while (!page.url().includes('section=test')) await pressNext(page);
  const after = await countAtRest(page);
  const sizes = await heaps(await page.context().newCDPSession(page));
  const size = Object.values(sizes).reduce((sum, bytes) => sum + bytes / 1e6, 0);
  const when = 'after the whole course in one tab';
  report(figure('next-memory', `the heaps ${when}`, size, { unit: 'MB', target: '<= 200' }));
  for (const name of ['workers', 'timers'] as const)
    report(
      figure(`next-${name}`, `additional ${name} ${when}`, after[name] - before[name], {
        unit: '',
        target: '<= 0',
      }),
    );
});

function timedChapters(): readonly string[] {
  const { chapters } = parse(readFileSync('src/course/scenarios/course.yaml', 'utf8')) as {
    chapters: { id: string }[];
  };
  return chapters.filter((_, index) => index % EVERY === 0).map(({ id }) => id);
}

test('next time', async ({ browser }) => {
  test.setTimeout(3_600_000);
  const builds = [];
  for (const { url } of BUILDS) {
    const tab = await browser.newPage();
    await openOffline(tab, url);
    await tab.goto('about:blank');
    builds.push({ url, tab, times: [] as number[] });
  }
  for (const chapter of timedChapters())
    for (const { url, tab, times } of builds) {
      await tab.goto(`${url}?panel=lessons&chapter=${chapter}&lang=en`);
      await tab.locator(NEXT).waitFor();
      // The last item leads to the next chapter's page, which is no item.
      do times.push(await wait(STAY_MS).then(() => pressNext(tab)));
      while (!(await tab.locator(NEXT).getAttribute('href'))!.includes('panel=lessons'));
      await tab.goto('about:blank');
    }
  const [value = 0, other] = builds.map(({ times }) => median(times));
  const what = `from Next to the following item with its picture, median of ${builds[0]!.times.length}`;
  report({
    ...figure('next', what, value, { unit: 'ms' }),
    ...(other !== undefined && { other, ratio: Number((value / other).toFixed(3)) }),
  });
});
