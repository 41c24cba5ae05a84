// How fast experiments respond and load, and whether they leak: `npm run bench -- experiments`.
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { heaps } from './heaps.ts';
import { report, timeOfMark } from './shared.ts';
import type { SlowServer } from './slowLink.ts';
import { measureByTurns } from './slowRounds.ts';

const DRAWN = '.experiment[aria-busy="false"]';

/** Changes before the first reading of the heaps, during which code is still being compiled. */
const WARM_UP = 20;
const CHANGES = 100;

test.use({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });

/** Runs in the page: clicks a control's next value. Returns the ms until its picture is painted, or 0 if that needed no run. */
async function change(turn: number): Promise<number> {
  const controls = [...document.querySelectorAll('[data-control]')].reverse();
  const inputs = [...controls[turn % controls.length]!.querySelectorAll('input')];
  const isBusy = (): boolean => document.querySelector('.experiment')!.ariaBusy === 'true';
  const began = performance.now();
  inputs[(inputs.findIndex(({ checked }) => checked) + 1) % inputs.length]!.click();
  await Promise.resolve();
  if (!isBusy()) return 0;
  while (isBusy()) await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - began;
}

/** Makes changes that each need a new run, one right after the other, and returns their times. */
async function timeChanges(page: Page, count: number): Promise<readonly number[]> {
  const times = [];
  for (let turn = 0; times.length < count; turn++) {
    const ms = await page.evaluate(change, turn);
    if (ms > 0) times.push(ms);
  }
  await expect(page.getByRole('alert')).toHaveCount(0);
  return times;
}

test('experiments respond to a change', async ({ page }) => {
  const each: Record<string, number> = {};
  for (const file of readdirSync('src/course/scenarios/experiments')) {
    const id = basename(file, '.yaml');
    await page.goto(`?experiment=${id}`);
    await page.waitForSelector(DRAWN);
    each[id] = Math.round(median(await timeChanges(page, 2)));
  }
  const times = Object.values(each);
  const what = `from a click on a control to the complete picture, of ${times.length} experiments`;
  report(
    figure('experiments-change', `${what}: the median`, median(times), {
      unit: 'ms',
      target: '<= 500',
    }),
  );
  const slowest = {
    ...figure('experiments-slowest', `${what}: the slowest`, Math.max(...times), { unit: 'ms' }),
    each,
  };
  report(slowest);
});

/** Runs in the page before its scripts: marks the frame in which each selector first matches. */
function markParts(selectors: Readonly<Record<string, string>>): void {
  for (const [name, selector] of Object.entries(selectors))
    new MutationObserver((_, observer) => {
      if (!document.querySelector(selector)?.textContent) return;
      observer.disconnect();
      requestAnimationFrame(() => performance.mark(name));
    }).observe(document, { childList: true, subtree: true, attributeFilter: ['aria-busy'] });
}

test('experiments open from a cold link', async ({ browser }) => {
  // Korean needs one more font.
  const locale = 'ko-KR';
  const visit = async ({ url }: SlowServer) => {
    const page = await browser.newPage({ locale, serviceWorkers: 'allow' });
    await page.addInitScript(markParts, { question: '.experiment-question', picture: DRAWN });
    await page.goto(`${url}?experiment=deploy`);
    const question = await timeOfMark(page, 'question');
    const picture = await timeOfMark(page, 'picture');
    await page.close();
    return { question, picture };
  };
  const shows = '?experiment=deploy shows its';
  const figures = { question: `${shows} question`, picture: `${shows} picture` };
  const targets = { question: '<= 1500', picture: '<= 6000' };
  await measureByTurns('experiments', locale, figures, visit, targets);
});

test('experiments keep their memory', async ({ page, context }) => {
  await page.goto('?experiment=deploy');
  await page.waitForSelector(DRAWN);
  const cdp = await context.newCDPSession(page);
  const heapsAfter = async (changes: number) => {
    await timeChanges(page, changes);
    await page.waitForSelector('.experiment[data-checked="true"]');
    return heaps(cdp);
  };
  const before = await heapsAfter(WARM_UP);
  const after = await heapsAfter(CHANGES);
  for (const [name, bytes] of Object.entries(before)) {
    const what = `heap of the ${name} after ${CHANGES} more changes, relative to ${(bytes / 1e6).toFixed(1)} MB`;
    report(
      figure(`experiments-memory-${name}`, what, after[name]! / bytes, {
        unit: 'x',
        target: '<= 1.1',
      }),
    );
  }
});
