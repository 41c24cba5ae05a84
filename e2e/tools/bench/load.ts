// Time from navigation to a cluster that serves requests: `npm run bench -- load`.
import type { Browser } from '@playwright/test';
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { BUILDS } from './page.config.ts';
import { markReady, report } from './shared.ts';

const LOADS = 10;

/** Loads the page in a context without any cache. Returns the time, ms. */
async function load(browser: Browser, url: string, rate: number): Promise<number> {
  const context = await browser.newContext();
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate });
  await page.addInitScript(markReady);
  // Any other parameter would open the page with Details.
  await page.goto(`${url}?lang=en`);
  const at = await page.waitForFunction(() => performance.getEntriesByName('ready')[0]?.startTime);
  const ms = await at.jsonValue();
  await context.close();
  return ms!;
}

for (const rate of [1, 4]) {
  test(`load ${rate}x`, async ({ browser }) => {
    const builds = BUILDS.map((b) => ({ ...b, times: [] as number[] }));
    for (let n = 0; n <= LOADS; n++) {
      for (const { url, times } of builds) times.push(await load(browser, url, rate));
    }
    for (const { name, times } of builds) {
      const what = `${name}, CPU throttled ${rate}x: median of ${LOADS} cold loads`;
      report(figure('load', what, median(times.slice(1)), { unit: 'ms' }));
    }
  });
}
