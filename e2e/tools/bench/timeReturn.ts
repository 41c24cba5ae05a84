// Returning to a picture of Over time that has been replayed: `npm run bench -- time-return`.
import type { Page } from '@playwright/test';
import { test } from '@playwright/test';
import { reportBesideOther } from './besideOther.ts';
import { fourDeployments } from './shared.ts';

const COMPLETE = '[data-id="region/time"][aria-busy="false"]:has(.time-picture)';
const TARGET = '<= 200';

/** Runs in the page: clicks an element, or else presses Page Down. Returns the ms until a text's picture was painted. */
async function timePicture([clicked, complete, text]: readonly [string, string, string]) {
  await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 1000 }));
  const isDrawn = () => document.querySelector(complete)?.textContent.includes(text);
  const start = performance.now();
  if (clicked) document.querySelector<HTMLElement>(clicked)!.click();
  else window.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  do await new Promise(requestAnimationFrame);
  while (!isDrawn());
  // A task that is queued during a frame runs after that frame's paint.
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

async function choose(page: Page, name: string): Promise<number> {
  const entry = `[data-id="time/subject/Deployment/default/${name}"]`;
  await page.locator('[data-id="time/subject"]').click();
  await page.locator(entry).waitFor();
  return page.evaluate(timePicture, [entry, `${COMPLETE} .time-picture`, name] as const);
}

for (const isRunning of [false, true]) {
  const clock = isRunning ? 'running' : 'paused';
  test(`time-return workload ${clock}`, async ({ browser }) => {
    test.slow();
    const what = `returning to a workload with two minutes of requests after 3 s, on a ${clock} clock`;
    await reportBesideOther({ id: `time-return-${clock}`, what, target: TARGET }, async (url) => {
      const page = await browser.newPage({ viewport: { width: 1366, height: 641 } });
      await page.goto(
        `${url}?lang=en&seed=1&details=0&view=application&show=time&subject=Deployment/default/web-0`,
      );
      await page.evaluate(async (text) => {
        const { kubarium } = window;
        await kubarium.ready;
        await kubarium.pause();
        await kubarium.apply(text);
        await kubarium.kubectl('expose deployment web-0 --port=80');
        await kubarium.advance('20s');
        await kubarium.kubectl(
          'run load --image=fortio/fortio -- load -qps 20 -t 10m -keepalive=false http://web-0',
        );
        await kubarium.kubectl('rollout restart deployment/web-0');
        await kubarium.advance('2m');
      }, fourDeployments(3));
      await page.locator(COMPLETE).waitFor({ timeout: 200_000 });
      await choose(page, 'web-1');
      await choose(page, 'web-0');
      await choose(page, 'web-1');
      if (isRunning) await page.evaluate(() => window.kubarium.play(1));
      await page.waitForTimeout(3000);
      const time = await choose(page, 'web-0');
      await page.close();
      return time;
    });
  });
}

test('time-return slide', async ({ browser }) => {
  test.slow();
  const what = 'returning to the slide of Over time in the lecture running-apps';
  await reportBesideOther({ id: 'time-return-slide', what, target: TARGET }, async (url) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${url}?lang=en&lecture=running-apps&step=recovered`);
    const slide = '[data-step="recovered.1"][aria-busy="false"]';
    await page.locator(`${slide} .time-picture`).waitFor({ timeout: 200_000 });
    await page.keyboard.press('PageUp');
    await page.locator('[data-step][aria-busy="false"]:not([data-step^="recovered."])').waitFor();
    // The player prepares the other slides meanwhile.
    await page.waitForTimeout(5000);
    const time = await page.evaluate(timePicture, ['', `${slide} .time-picture`, ''] as const);
    await page.close();
    return time;
  });
});
