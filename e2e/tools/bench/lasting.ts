// Long visits: `npm run bench -- reload memory-max memory-hour`.
import type { Page } from '@playwright/test';
import { test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import '../../tests/fixtures/kubarium.ts';
import { heaps } from './heaps.ts';
import { fourDeployments, report, wait } from './shared.ts';
import type { Pace } from '../../../src/protocol/Pace.ts';
import { paceLabel } from './paceLabel.ts';
import { choosePace } from '../../tests/fixtures/places.ts';

const MINUTE_MS = 60_000;
const SAMPLES = 10;

async function play(page: Page, pace: Pace): Promise<void> {
  await page.goto('/?lang=en&details=1');
  await page.evaluate(() => window.kubarium.ready);
  await choosePace(page, pace);
  await page.evaluate((yaml) => window.kubarium.apply(yaml), fourDeployments(3));
}

for (const [id, pace, minutes] of [
  ['memory-max', 'max', 10],
  ['memory-hour', 1, 60],
] as const) {
  test(id, async ({ page }) => {
    test.setTimeout(2 * minutes * MINUTE_MS);
    await play(page, pace);
    const cdp = await page.context().newCDPSession(page);
    for (let i = 1; i <= SAMPLES; i++) {
      await wait((minutes * MINUTE_MS) / SAMPLES);
      const clock = await page.locator('time.clock .sr').textContent();
      const when = `after ${(i * minutes) / SAMPLES} min at ${paceLabel(pace)}, clock ${clock?.split('.')[0]}`;
      for (const [of, bytes] of Object.entries(await heaps(cdp))) {
        report(figure(id, `heap of the ${of} ${when}`, bytes / 1e6, { unit: 'MB' }));
      }
    }
  });
}

for (const pace of [1, 100, 'max'] as const) {
  test(`reload ${paceLabel(pace)}`, async ({ page }) => {
    await play(page, pace);
    await wait(MINUTE_MS / 3);
    await page.reload({ waitUntil: 'domcontentloaded' });
    const ms = await page.evaluate(() => window.kubarium.ready.then(() => performance.now()));
    const what = `from a reload after 20 s at ${paceLabel(pace)} to the kept moment`;
    report(figure('reload', what, ms, { unit: 'ms', target: '<= 2000' }));
  });
}
