// From a key press to the next painted slide of the built-in lecture: `npm run bench -- slides`.
import type { Browser } from '@playwright/test';
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { BUILDS } from './page.config.ts';
import { report } from './shared.ts';

const ROUNDS = Number(process.env['KUBARIUM_ROUNDS'] ?? 3);

const FIGURES = {
  median,
  mean: (times: number[]) => times.reduce((sum, time) => sum + time, 0) / times.length,
  longest: (times: number[]) => Math.max(...times),
};

/** Runs in the page: presses Page Down. Returns the next slide, and the ms until it was painted with its cluster. */
async function timeNextSlide(): Promise<readonly [string, number]> {
  const main = document.querySelector<HTMLElement>('[data-id="lecture"]')!;
  const before = main.dataset['step'];
  await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 1000 }));
  const start = performance.now();
  window.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  do await new Promise(requestAnimationFrame);
  while (main.dataset['step'] === before || main.ariaBusy === 'true');
  // A task that is queued during a frame runs after that frame's paint.
  await new Promise((resolve) => setTimeout(resolve));
  return [main.dataset['step']!, performance.now() - start];
}

/** Returns the time of each slide, in a new browser profile. */
async function timeLecture(browser: Browser, url: string): Promise<Map<string, number>> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.goto(`${url}?lang=en&lecture=core-concepts`);
  await page.locator('[data-step="start.1"][aria-busy="false"]').waitFor();
  const times = new Map<string, number>();
  while (!times.has('recap.1')) times.set(...(await page.evaluate(timeNextSlide)));
  await page.close();
  return times;
}

test('slides', async ({ browser }) => {
  test.slow();
  const runs = BUILDS.map((): Map<string, number>[] => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [build, { url }] of BUILDS.entries())
      runs[build]!.push(await timeLecture(browser, url));
  }
  // The lecture may differ between the builds, so only the slides that both have are compared.
  const slides = [...runs[0]![0]!.keys()].filter((slide) =>
    runs.flat().every((run) => run.has(slide)),
  );
  const times = runs.map((rounds) =>
    slides.map((slide) => median(rounds.map((run) => run.get(slide)!))),
  );
  for (const [name, summarize] of Object.entries(FIGURES)) {
    const [value = 0, other] = times.map((all) => Number(summarize(all).toFixed(1)));
    const what = `from a key press to the next painted slide: ${name} of ${slides.length} slides, each the median of ${ROUNDS}`;
    report({
      ...figure(`slides-${name}`, what, value, { unit: 'ms' }),
      ...(other !== undefined && { other, ratio: Number((value / other).toFixed(3)) }),
    });
  }
});
