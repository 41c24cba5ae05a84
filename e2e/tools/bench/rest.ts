// The processor time of a page that nobody touches: `npm run bench -- rest`.
import type { Browser, Page } from '@playwright/test';
import { chromium, test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import { cpuShare, SETTLE_MS, UNIT } from './cpuShare.ts';
import { BUILDS } from './page.config.ts';
import { report, wait } from './shared.ts';

const rounded = (value: number): number => Number(value.toFixed(3));

interface Tab {
  readonly browser: Browser;
  readonly page: Page;
}

/** Opens a URL in a browser of its own, whose processes therefore work for nothing else. */
async function open(url: string): Promise<Tab> {
  const browser = await chromium.launch(test.info().project.use.launchOptions);
  const page = await browser.newPage({ viewport: { width: 1366, height: 641 } });
  await page.goto(url);
  return { browser, page };
}

/** Resolves when the page has loaded all that it loads by itself. The full editor comes last. */
async function loaded({ page }: Tab): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  const options = { polling: 1000, timeout: 180_000 };
  await page.waitForFunction(() => document.querySelector('.monaco-editor'), undefined, options);
}

/** Clicks the button, because a call of `kubarium.pause` would replace the home page's cluster. */
async function pause({ page }: Tab): Promise<void> {
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
}

/** Returns a lesson with a used terminal. It is the tab's second page, as it is after Next. */
async function openLesson(url: string): Promise<Tab> {
  const tab = await open(`${url}?lesson=pod-network`);
  const { page } = tab;
  await page.locator('.xterm').waitFor();
  await page.reload();
  await page.locator('.xterm').click();
  await page.keyboard.type('echo 한글; kubectl get nodes\n');
  await page.locator('.xterm', { hasText: 'Ready' }).waitFor();
  return tab;
}

test('rest in a lesson', async () => {
  const shares: number[] = [];
  // One build at a time, because a busy one would take the other's core.
  for (const { url } of BUILDS) {
    const tab = await openLesson(url);
    // A page that is never idle puts its downloads off for minutes, so their end is not awaited.
    await wait(2 * SETTLE_MS);
    shares.push(await cpuShare(tab));
    await tab.browser.close();
  }
  const [own = 0, other] = shares;
  report({
    ...figure('rest-lesson', 'a lesson with its terminal, after a reload', own, { unit: UNIT }),
    ...(other !== undefined && { other: rounded(other), ratio: rounded(own / other) }),
  });
});

test('rest', async () => {
  const blank = await open('about:blank');
  const tabs = await Promise.all(BUILDS.map(({ url }) => open(url)));
  await Promise.all(tabs.map(loaded));
  const [home = 0, otherHome] = await Promise.all(tabs.map(cpuShare));
  await Promise.all(tabs.map(pause));
  const [base = 0, paused = 0, otherPaused] = await Promise.all([blank, ...tabs].map(cpuShare));
  await Promise.all([blank, ...tabs].map(({ browser }) => browser.close()));
  report({
    ...figure('rest-home', 'the untouched home page', home, { unit: UNIT }),
    ...(otherHome !== undefined && { other: rounded(otherHome), ratio: rounded(home / otherHome) }),
  });
  report({
    ...figure('rest-paused', 'the paused home page, minus a blank tab', paused - base, {
      unit: UNIT,
      target: '<= 1',
    }),
    ...(otherPaused !== undefined && { other: rounded(otherPaused - base) }),
  });
});
