import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const searchButton = (page: Page) => page.getByRole('button', { name: 'Search', exact: true });
const field = (page: Page) => page.getByRole('dialog').getByRole('combobox');
const results = (page: Page) => page.getByRole('dialog').getByRole('option');

async function openFirstResult(page: Page, query: string, title: string): Promise<Page> {
  await searchButton(page).click();
  await field(page).fill(query);
  await expect(results(page).first()).toContainText(title);
  const [opened] = await Promise.all([
    page.context().waitForEvent('page'),
    page.keyboard.press('Enter'),
  ]);
  return opened;
}

test('the search works with the keyboard, and leaves keys to an IME and the terminal', async ({
  page,
  terminal,
}) => {
  await page.goto('/?lang=en&paused=1&panel=terminal');
  await terminal.enter('echo ready');
  await page.keyboard.press('Control+k');
  await searchButton(page).focus();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await expect(field(page)).toBeFocused();
  await field(page).fill('qqqzzzxxx');
  await expect(page.getByRole('dialog')).toContainText('No results');
  await page.getByRole('button', { name: 'Rolling update' }).click();
  await page.keyboard.press('ArrowDown');
  for (const key of ['ArrowDown', 'Enter', 'Escape'])
    await field(page).dispatchEvent('keydown', { key, isComposing: true });
  await expect(results(page).nth(1)).toHaveAttribute('aria-selected', 'true');
  const { violations } = await new AxeBuilder({ page }).include('.search-dialog').analyze();
  expect(violations).toEqual([]);
  await field(page).press('Escape');
  await expect(searchButton(page)).toBeFocused();
});

test('a question opens the paragraph that answers it, with its picture', async ({ page }) => {
  await page.goto('/?lang=en&paused=1');
  const article = await openFirstResult(page, 'What is a ReplicaSet?', 'Explanation');
  const picture = article.locator('[data-id="reader/picture"][data-step="number.1"]');
  await expect(picture).toContainText('ReplicaSet', { timeout: 60_000 });
  await expect(
    article.locator('[data-id="reader/passage"][data-step="number.1"]'),
  ).toBeInViewport();
});

test('results open a scene and a lesson without changing the lesson in progress @release', async ({
  page,
  editor,
}) => {
  test.slow();
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&lesson=first-pod&pace=10');
  await strip.expectPhase('open');
  await editor.apply.click();
  await strip.expectPhase('done');
  await page.evaluate(() => window.kubarium.pause());
  const hash = await page.evaluate(() => window.kubarium.hash());

  const scene = await openFirstResult(page, 'DNS lookup', 'DNS lookup of a Service');
  await expect(scene.locator('.slide-picture').first()).toContainText('CoreDNS', {
    timeout: 60_000,
  });
  await scene.close();
  const lesson = await openFirstResult(page, 'The reserved node', 'The reserved node');
  await expect(lesson.getByText('is reserved for the Deployment')).toBeVisible({ timeout: 60_000 });
  await lesson.close();

  expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);
  // Only six lessons are stored, so opening five more results has this effect.
  await page.evaluate(() => localStorage.removeItem('kubarium.attempts.1'));
  await page.reload();
  await strip.expectPhase('done');
});

test('a result opens the manual @release', async ({ page, context }) => {
  await page.goto('/?lang=en&paused=1');
  await searchButton(page).click();
  await field(page).fill('docker compose');
  const result = results(page).and(page.locator('[href^="docs/compose"]'));
  const [manual] = await Promise.all([context.waitForEvent('page'), result.click()]);
  await expect(manual.getByRole('heading', { level: 1 })).toContainText('Compose');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('the example of the Traffic view is ready to send requests @release', async ({ page }) => {
  await page.goto('/?lang=en&paused=1');
  const traffic = await openFirstResult(page, 'Traffic view', 'Send a request to a Service');
  await expect(traffic.locator('[data-id="button/send-dozen"]')).toBeEnabled({ timeout: 60_000 });
  await expect(traffic.locator('[data-id="path"]')).toContainText('client');
});

test('on a phone, the search explains a failed download and works after a reload @release', async ({
  page,
  guard,
}) => {
  const index = /search-entries/;
  await page.setViewportSize({ width: 390, height: 844 });
  await page.route(index, (route) => route.abort());
  await page.goto('/?lang=en');
  await searchButton(page).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
  await page.unroute(index);
  await page.reload();
  await searchButton(page).click();
  await field(page).fill('파드');
  await expect(results(page).first()).toBeInViewport({ ratio: 1 });
  // The browser logs the download that this test aborted.
  expect(guard.splice(0).filter((error) => !/ERR_FAILED|could not be loaded/.test(error))).toEqual(
    [],
  );
});
