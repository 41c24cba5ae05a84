// How long a new slide's thumbnail blocks input: `npm run bench -- thumbnail`.
import { test } from '@playwright/test';
import { reportBesideOther } from './besideOther.ts';
import { fourDeployments } from './shared.ts';

/** Runs in the page: adds a slide. Returns the longest time between two tasks until its thumbnail is shown, ms. */
async function longestBlock(): Promise<number> {
  const count = (): number => document.querySelectorAll('img[src^="data:image/"]').length;
  const before = count();
  const start = performance.now();
  let [longest, last] = [0, start];
  document.querySelector<HTMLElement>('[data-id="button/add-slide"]')!.click();
  while (count() === before) {
    await new Promise((resolve) => setTimeout(resolve));
    const now = performance.now();
    if (now - start > 60_000) throw new Error('the slide got no thumbnail');
    [longest, last] = [Math.max(longest, now - last), now];
  }
  return longest;
}

for (const view of ['cluster', 'application']) {
  test(`thumbnail ${view}`, async ({ browser }) => {
    test.slow();
    const what = `longest block of input from Add as a slide to its thumbnail, with 12 Pods in the view ${view}`;
    await reportBesideOther({ id: `thumbnail-${view}`, what, target: '<= 100' }, async (url) => {
      const page = await browser.newPage({ viewport: { width: 1366, height: 641 } });
      // The button is there only while a lecture is recorded.
      await page.addInitScript(() => localStorage.setItem('kubarium.slideStrip', '1'));
      await page.goto(`${url}?lang=en&seed=1&details=0&view=${view}`);
      await page.evaluate(async (text) => {
        const { kubarium } = window;
        await kubarium.ready;
        await kubarium.pause();
        await kubarium.apply(text);
        await kubarium.advance('30s');
      }, fourDeployments(3));
      // The first slide also loads the recorder's code.
      await page.evaluate(longestBlock);
      await page.evaluate(() => window.kubarium.advance('5s'));
      await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
      const time = await page.evaluate(longestBlock);
      await page.close();
      return time;
    });
  });
}
