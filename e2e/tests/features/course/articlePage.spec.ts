import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { holdFiles } from '../../fixtures/holdFiles.ts';
import { NETWORK_ERRORS, test } from '../../fixtures/guardedTest.ts';
import { builtFile, StaticHost } from '../../fixtures/StaticHost.ts';

test.use({ viewport: { width: 1366, height: 641 }, reducedMotion: 'reduce' });

const MAIN = /assets\/main-.*\.js/;

const host = new StaticHost();
let site: string;
test.beforeAll(async () => void (site = await host.start()));
test.afterAll(() => host.stop());

const passage = (page: Page, step: string) => page.locator(`.passage[data-step="${step}"]`);

/** Opens a page whose product does not start until the result is called. */
async function openHeld(page: Page, path: string): Promise<() => Promise<void>> {
  const release = await holdFiles(page, MAIN);
  await page.goto(site + path, { waitUntil: 'domcontentloaded' });
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
  return async () => {
    release();
    await page.locator('[data-id="reader"]').waitFor();
  };
}

/** Starts the product, and checks that it selects a passage and leaves it in its place. */
async function expectNoJump(page: Page, step: string, start: () => Promise<void>): Promise<void> {
  const before = (await passage(page, step).boundingBox())!;
  await start();
  await expect(passage(page, step)).toHaveAttribute('aria-current', 'true');
  const after = (await passage(page, step).boundingBox())!;
  for (const side of ['x', 'y', 'width'] as const)
    expect(Math.abs(after[side] - before[side]), side).toBeLessThan(1.5);
}

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('an article can be read to its end in both languages, with folded answers', async ({
    page,
  }) => {
    await page.goto(`${site}chapter-why.html#step=processes`);
    await expect(page).toHaveTitle('One machine, then many · Kubarium');
    await expect(passage(page, 'processes.1')).toBeInViewport();
    await expect(page.locator('.reader-picture')).toContainText('need JavaScript');
    await expect(passage(page, 'processes.2')).toBeHidden();
    await page.getByText('Show the answer').first().click();
    await expect(passage(page, 'processes.2')).toBeVisible();
    await expect(page.locator('[data-id="course/next"]')).toBeVisible();
    await page.getByRole('link', { name: '한국어' }).click();
    await expect(page.locator('article h1')).toContainText('컨테이너는 무엇이고');
    await page.getByRole('navigation', { name: '코스의 글 목록' }).getByRole('link').nth(1).click();
    await expect(page).toHaveURL(`${site}chapter-pods.ko.html`);
    await page.locator('[data-id="button/lessons-page"]:visible').click();
    await page.getByRole('link', { name: 'read the articles' }).click();
    await expect(page).toHaveURL(`${site}chapter-why.html`);
    expect(host.missing).toEqual([]);
  });
});

test('the product takes over where the user has read to, and Share leads back there', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const start = await openHeld(page, 'chapter-why.html?theme=dark');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await passage(page, 'image.1').evaluate((element) => element.scrollIntoView());
  await expectNoJump(page, 'image.1', start);
  // Any other list could bring the manual's styles into the page.
  expect(builtFile('index.html')!.toString()).toContain(
    `>${await page.locator('#late-files').textContent()}<`,
  );
  await expect(page).toHaveURL(/\/some\/path\/\?.*lecture=chapter-why&read=1&step=image$/);
  await expect(page.locator('link[rel=canonical]')).toHaveAttribute('href', /\/chapter-why\.html$/);
  await page.locator('[data-id="button/share"]').click();
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toBe(`${site}chapter-why.html?theme=dark#step=image`);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await context.setOffline(true);
  await page.goto(link.replace('.html', '.ko.html'));
  await expect(page.locator('[data-id="reader/picture"]')).toHaveAttribute('data-step', 'image.1');
  await expect(passage(page, 'image.1')).toContainText('프로그램을 포장합니다');
});

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1920, height: 1080 },
])
  test(`a linked question stays in its place at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const start = await openHeld(page, 'chapter-why.ko.html#step=processes');
    await expectNoJump(page, 'processes.1', start);
    await expect(passage(page, 'processes.2')).toHaveCount(0);
  });

test('an answer that was unfolded stays open', async ({ page }) => {
  const start = await openHeld(page, 'chapter-why.html#step=processes');
  await page.getByText('Show the answer').first().click();
  await expectNoJump(page, 'processes.2', start);
});

test('a step that the HTML page does not name is scrolled to by the product', async ({ page }) => {
  await page.goto(`${site}chapter-why.html#step=4`);
  await expect(page.locator('[data-id="reader"] .passage[aria-current]')).toBeInViewport();
  await expect(passage(page, 'start.1')).not.toBeInViewport();
});

test.describe('if the script is missing', () => {
  test.use({ expectedErrors: NETWORK_ERRORS });

  test('the text and its URL stay', async ({ page }) => {
    await page.route(MAIN, (route) => route.abort());
    await page.goto(`${site}chapter-why.html#step=image`);
    await expect(page.getByText('need JavaScript')).toBeVisible();
    await expect(page).toHaveURL(`${site}chapter-why.html#step=image`);
    await expect(passage(page, 'image.1')).toBeInViewport();
  });
});
