import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });

/** After a reload, the screen is back before the link's steps have run again. */
const hash = (page: Page) =>
  page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.shown();
    return window.kubarium.hash();
  });

async function open(page: Page, url: string): Promise<void> {
  await page.goto(`/?lang=en&details=0&${url}`);
  await page.evaluate(() => window.kubarium.ready);
}

test('the race at 30,000 Services survives Back, a reload and Share', async ({ page }) => {
  await open(page, 'scenario=small&paused=1#template=service&wait=10s');
  const slider = page.getByRole('slider', { name: 'Services' });
  const expectRace = async () => {
    await expect(tab(page, 'Race')).toHaveAttribute('aria-selected', 'true');
    await expect(slider).toHaveValue('30000');
  };
  const before = await hash(page);
  await tab(page, 'Traffic').click();
  await tab(page, 'Race').click();
  await slider.press('End');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await expectRace();
  for (const name of ['Path', 'Cluster']) {
    await page.goBack();
    await expect(tab(page, name)).toHaveAttribute('aria-selected', 'true');
  }
  await page.evaluate(() => history.go(2));
  await expectRace();
  expect(await hash(page)).toBe(before);
  await chooseEntry(page, 'share/link');
  const link = await page.getByRole('textbox', { name: 'Link to this moment' }).inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expectRace();
});

test('on a phone, a tap outside closes the menu, and Back closes a dialog @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, 'scenario=small&paused=1');
  await tab(page, 'Application').click();
  await tab(page, 'Cluster').click();
  await byId(page, 'button/settings').click();
  await expect(page.locator('#settings')).toBeVisible();
  await byId(page, 'button/files').click();
  await expect(page.locator('#settings')).toBeHidden();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('Back leads from a lesson to the Lessons page, and on to the user’s cluster @release', async ({
  page,
}) => {
  await open(page, 'scenario=small#template=nginx');
  await byId(page, 'button/lessons-page').click();
  await byId(page, 'lessons/index').click();
  await byId(page, 'lesson/first-pod').click();
  const task = byId(page, 'region/task');
  await expect(task).toBeVisible();
  await page.goBack();
  await expect(byId(page, 'lesson/first-pod')).toBeVisible();
  await page.goBack();
  await expect(byId(page, 'course/start')).toBeVisible();
  await page.goBack();
  await expect(byId(page, 'course/start')).toBeHidden();
  const { stdout } = await page.evaluate(() => window.kubarium.kubectl('config current-context'));
  expect(stdout.trim()).toBe('lab');
  await expect(task).toBeHidden();
});

test('Back from the Traffic view leaves the objects of its case in the cluster @release', async ({
  page,
}) => {
  await open(
    page,
    'scenario=small&paused=1#template=service&do=kubectl+run+client+--image=nicolaka/netshoot+--+sleep+infinity&wait=60s',
  );
  await tab(page, 'Traffic').click();
  const first = await hash(page);
  await byId(page, 'select/case').selectOption({ index: 1 });
  await expect(byId(page, 'region/traffic-view')).not.toHaveAttribute('data-busy');
  await page.evaluate(() => window.kubarium.pause());
  const withCase = await hash(page);
  expect(withCase).not.toBe(first);
  await page.goBack();
  await expect(tab(page, 'Cluster')).toHaveAttribute('aria-selected', 'true');
  expect(await hash(page)).toBe(withCase);
});

test("an embed adds nothing to the browser's history @release", async ({ page }) => {
  await open(page, 'embed=path&scenario=small');
  const entries = await page.evaluate(() => history.length);
  await byId(page, 'leg/name').click();
  await tab(page, 'Race').click();
  await expect(byId(page, 'link/open')).toHaveAttribute('href', /view=traffic.*tab=race/);
  expect(await page.evaluate(() => history.length)).toBe(entries);
});

test("the inspector's tab survives a reload, and belongs to its object @release", async ({
  page,
}) => {
  await open(page, 'scenario=small&paused=1#Node/worker-1');
  await tab(page, 'YAML').click();
  await expect(page).toHaveURL(/inspect=yaml/);
  await page.reload();
  await expect(tab(page, 'YAML')).toHaveAttribute('aria-selected', 'true');
  await page.evaluate(() => (location.hash = '#Node/cp-1'));
  await expect(tab(page, 'Summary')).toHaveAttribute('aria-selected', 'true');
});

test('Back leaves a lecture, and a link that follows an unfinished one opens its screen @release', async ({
  page,
}) => {
  const slide = page.locator('[data-id="lecture"][aria-busy="false"]');
  await open(page, 'panel=lessons&section=lectures');
  await page.locator('a[href*="lecture=core-concepts"]').first().click();
  await expect(slide).toBeVisible();
  await page.goBack();
  await expect(byId(page, 'region/lessons')).toBeVisible();

  await open(page, 'lecture=core-concepts&step=election');
  await expect(slide).toBeVisible();
  await page.evaluate(() => window.kubarium.keep());
  await open(page, 'view=application&panel=terminal');
  await expect(page.getByRole('region', { name: 'Terminal' })).toBeVisible();
  await expect(tab(page, 'Application')).toHaveAttribute('aria-selected', 'true');
});
