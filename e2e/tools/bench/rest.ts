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
  // Storing the site for offline use happens once, and takes minutes on a busy machine.
  const viewport = { width: 1366, height: 641 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  await page.goto(url);
  return { browser, page };
}

/** Resolves when the page has added no script for a while. It downloads what it may need next. */
async function downloaded({ page }: Tab): Promise<void> {
  const count = (): Promise<number> => page.evaluate(() => document.head.childElementCount);
  for (let before = -1, now = await count(); now !== before; now = await count()) {
    before = now;
    await wait(SETTLE_MS);
  }
}

/** Resolves when the page has loaded all that it loads by itself, including the full editor. */
async function loaded(tab: Tab): Promise<void> {
  const { page } = tab;
  const options = { polling: 1000, timeout: 180_000 };
  await page.waitForFunction(() => document.querySelector('.monaco-editor'), undefined, options);
  await downloaded(tab);
}

/** Clicks the button, because a call of `kubarium.pause` would replace the home page's cluster. */
async function pause({ page }: Tab): Promise<void> {
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
}

interface Screen {
  readonly id: string;
  readonly what: string;
  readonly query: string;
  /** Leaves the screen as a learner does. */
  readonly use?: (page: Page) => Promise<void>;
}

const SCREENS: readonly Screen[] = [
  {
    id: 'lesson',
    what: 'a lesson with the focus in its terminal',
    query: 'lesson=pod-network',
    async use(page) {
      await page.locator('.xterm').click();
      await page.keyboard.type('echo 한글; kubectl get nodes\n');
      await page.locator('.xterm', { hasText: 'Ready' }).waitFor();
    },
  },
  {
    id: 'writing',
    what: 'a writing lesson with the focus in its editor',
    query: 'lesson=write-deployment',
    async use(page) {
      await page.locator('.monaco-editor .view-lines').click();
      await page.keyboard.press('ControlOrMeta+End');
      await page.keyboard.type('\n# note');
    },
  },
  { id: 'article', what: 'an article', query: 'lecture=chapter-pods&read=1' },
  {
    id: 'tried',
    what: "an article's task, whose clock runs",
    query: 'lecture=chapter-why&read=1',
    use: (page) => page.locator('[data-id="reader/try"]').click(),
  },
  { id: 'slides', what: 'a slide', query: 'lecture=chapter-pods&step=registry' },
];

async function openScreen(url: string, { query, use }: Screen): Promise<Tab> {
  const tab = await open(`${url}?${query}`);
  await use?.(tab.page);
  await downloaded(tab);
  return tab;
}

test('rest on every screen', async () => {
  test.setTimeout(600_000);
  const { url } = BUILDS[0]!;
  const tabs = await Promise.all([open(url), ...SCREENS.map((one) => openScreen(url, one))]);
  await loaded(tabs[0]!);
  // All at once, so that other work on the machine slows them alike.
  const [home = 0, ...shares] = await Promise.all(tabs.map(cpuShare));
  await Promise.all(tabs.map(({ browser }) => browser.close()));
  for (const [index, { id, what }] of SCREENS.entries()) {
    const share = shares[index]!;
    const options = { unit: 'times the home page', target: '<= 1.5' };
    const shown = { share: rounded(share), home: rounded(home) };
    report({ ...figure(`rest-${id}`, what, share / home, options), ...shown });
  }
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
