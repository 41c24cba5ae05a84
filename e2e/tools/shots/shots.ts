// Pictures of the built page, to be looked at: `npm run shots [-- -g main-ko]`.
import type { Page } from '@playwright/test';
import { test } from '@playwright/test';
import { choosePace, openPlace } from '../../tests/fixtures/places.ts';

interface Shot {
  readonly name: string;
  readonly width: number;
  readonly height: number;
  readonly query: string;
  /** What is done before the picture is taken. */
  readonly act?: (page: Page) => Promise<void>;
}

async function applied(page: Page, ms: number): Promise<void> {
  await page.locator('[data-id="button/apply"]').click();
  await page.waitForTimeout(ms);
}

async function phoneStory(page: Page): Promise<void> {
  await applied(page, 6500);
}

async function phoneWords(page: Page): Promise<void> {
  await phoneStory(page);
  await openPlace(page, 'sequence');
  await page.waitForTimeout(300);
}

async function sequence(page: Page): Promise<void> {
  await applied(page, 9000);
  await openPlace(page, 'sequence');
  await page.waitForTimeout(600);
}

async function thousand(page: Page): Promise<void> {
  await choosePace(page, 100);
  await page.evaluate(async () => {
    const { kubarium } = window as unknown as { kubarium: { apply(y: string): Promise<unknown> } };
    await kubarium.apply(`apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 600
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`);
  });
  await page.locator('[data-id="detail/dot"]').waitFor();
  await page.waitForTimeout(2000);
}

async function dots(page: Page): Promise<void> {
  await thousand(page);
  await page.locator('[data-id="detail/dot"]').click();
  await page.waitForTimeout(500);
}

async function nodeMenu(page: Page): Promise<void> {
  await page.locator('[data-id="Node/worker-2"] .hh').click({ button: 'right' });
  await page.waitForTimeout(800);
}

const SHOTS: readonly Shot[] = [
  {
    name: 'main',
    width: 1440,
    height: 900,
    query: 'lang=en&theme=light',
    act: (p) => applied(p, 3500),
  },
  {
    name: 'main-dark',
    width: 1440,
    height: 900,
    query: 'lang=en&theme=dark',
    act: (p) => applied(p, 5000),
  },
  {
    name: 'main-ko',
    width: 1440,
    height: 900,
    query: 'lang=ko&theme=light',
    act: (p) => applied(p, 9000),
  },
  {
    name: 'small-ko',
    width: 1280,
    height: 720,
    query: 'lang=ko&theme=light',
    act: (p) => applied(p, 6500),
  },
  { name: 'phone', width: 390, height: 844, query: 'lang=en&theme=light', act: phoneStory },
  { name: 'phone-words', width: 390, height: 844, query: 'lang=ko&theme=dark', act: phoneWords },
  { name: 'sequence', width: 1440, height: 900, query: 'lang=en&theme=light', act: sequence },
  {
    name: 'tiles',
    width: 1440,
    height: 900,
    query: 'lang=en&theme=light&scenario=rack',
    act: thousand,
  },
  { name: 'dots', width: 1440, height: 900, query: 'lang=en&theme=dark&scenario=rack', act: dots },
  { name: 'menu', width: 1440, height: 900, query: 'lang=en&theme=light', act: nodeMenu },
  { name: 'wide-3-7', width: 1440, height: 900, query: 'lang=en&theme=light&scenario=seven' },
  { name: 'wide-5-24', width: 1440, height: 900, query: 'lang=en&theme=light&scenario=rack' },
  { name: 'small-1-1', width: 1440, height: 900, query: 'lang=en&theme=light&scenario=small' },
];

for (const { name, width, height, query, act } of SHOTS) {
  test(name, async ({ browser }) => {
    const locale = query.includes('lang=ko') ? 'ko-KR' : 'en-US';
    const context = await browser.newContext({ viewport: { width, height }, locale });
    const page = await context.newPage();
    await page.goto(`/?${query}&seed=1`);
    await page.waitForTimeout(2500);
    await act?.(page);
    await page.screenshot({ path: `test-results/shots/${name}.png` });
    await context.close();
  });
}

test('chat-preview', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 630 });
  await page.goto(
    '/?embed=editor,map&lang=en&theme=light&paused=1#template=deployment&wait=20s&do=kubectl+scale+deploy+web+--replicas=7&wait=100ms',
  );
  await page.locator('.editor-text').waitFor();
  await page.evaluate(() => window.kubarium.ready);
  await page.waitForTimeout(2500);
  await page.screenshot({ path: 'public/preview.png' });
});

/** Opens the cluster of 5,000 nodes. Returns a function that runs it and takes the next picture of a series. */
async function largeSeries(page: Page, series: string, query: string) {
  test.setTimeout(1_200_000);
  await page.goto(`/?scenario=large&seed=1&paused=1&pace=100&${query}`);
  await page.locator('[data-id="field/nodes"]').waitFor();
  let count = 0;
  return async (name: string, time?: string): Promise<void> => {
    if (time) await page.evaluate((t) => window.kubarium.advance(t), time);
    await page.waitForTimeout(2000);
    await page.screenshot({ path: `test-results/shots/${series}-${++count}-${name}.png` });
  };
}

async function click(page: Page, ...ids: readonly string[]): Promise<void> {
  for (const id of ids) await page.locator(`[data-id="${id}"]`).first().click();
}

test('large-rollout', async ({ page }) => {
  const shot = await largeSeries(page, 'large-rollout', 'lang=en&theme=light');
  await shot('open');
  await click(page, 'view/workloads', 'Deployment/default/web');
  await shot('workloads');
  await click(page, 'view/zones');
  await page.evaluate(() => window.kubarium.kubectl('kubectl set image deploy/web web=nginx:1.28'));
  for (const seconds of [70, 140, 210, 280]) await shot(`after-${seconds}s`, '70s');
  await click(page, 'button/zoomIn', 'button/zoomIn', 'button/zoomIn');
  await shot('zoomed');
  await click(page, 'button/zoomOut', 'button/zoomOut', 'button/zoomOut', 'view/pods');
  await page.getByRole('row', { name: 'ContainerCreating' }).first().click();
  await shot('pods');
  await click(page, 'view/zones');
  await shot('sampling');
  await page.getByRole('tab', { name: 'Why' }).click();
  await click(page, 'button/why');
  await page.locator('[data-id="button/walk"]').waitFor();
  await shot('why');
  await click(page, 'button/walk');
  await shot('walk');
});

test('large-zone', async ({ page }) => {
  const shot = await largeSeries(page, 'large-zone', 'lang=ko&theme=dark');
  await shot('open');
  await page.locator('.failure-experiment summary').nth(2).click();
  await page.locator('[data-id="zone/zone-b"] button').click();
  await shot('powered-off', '5s');
  for (const seconds of [65, 125]) await shot(`after-${seconds}s`, '60s');
  await click(page, 'view/workloads');
  await shot('workloads');
  await click(page, 'view/zones');
  await page.setViewportSize({ width: 390, height: 844 });
  await shot('phone');
});
