import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test('a lesson has only its own files, and the visitor’s return after a reload @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  const tabs = page.locator('.file-tab');
  await page.goto('/?lang=en&pace=10&details=0');
  await byId(page, 'button/lessons-page').click();
  await strip.press('first-pod');
  await strip.expectPhase('open');
  await expect(tabs).toHaveCount(1);
  await expect(tabs).not.toHaveText(/nginx|new/);
  await expect(strip.part('condition').first()).toHaveText(/^Goal: (?!.*now:)/);
  await expect(strip.part('forward')).toHaveCount(0);
  await page.evaluate(() => window.kubarium.keep());
  await page.addInitScript(() => {
    const note = () =>
      document.querySelector('.invitation') && document.body.classList.add('flashed');
    new MutationObserver(note).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  await strip.expectPhase('open');
  await expect(page.locator('body')).not.toHaveClass(/flashed/);
  await page.addInitScript(() => {
    const note = () =>
      document.querySelector('.file-tab')?.textContent?.match(/^(?!nginx)/) &&
      document.querySelector('[data-id="button/cluster"]') &&
      document.body.classList.add('flashed');
    new MutationObserver(note).observe(document, { childList: true, subtree: true });
  });
  // The plain URL does not show the lesson's files as the visitor's own.
  await page.goto('/');
  await strip.expectPhase('open');
  await expect(page.locator('body')).not.toHaveClass(/flashed/);
  await strip.press('leave');
  await expect(tabs).toHaveText(['nginx.yaml', 'ubuntu.yaml']);
});

test('an incident’s Browser shows the address of its load, also when it starts again @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=ko&lesson=endless-spinner&pace=1');
  await expect(byId(page, 'browser/address')).toHaveValue(/\/books\/$/);
  await strip.expectPhase('open');
  await strip.press('menu');
  await strip.press('restart');
  await strip.expectPhase('open');
  await expect(byId(page, 'users/headline')).toBeVisible();
  await expect(byId(page, 'browser/address')).toHaveValue(/\/books\/$/);
});
