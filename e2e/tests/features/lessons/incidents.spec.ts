import { expect } from '@playwright/test';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('an incident keeps its load through a reload and a reset, and ends when the errors stop', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  const errors = strip.part('condition').first();
  const status = page.locator('[data-id="users/headline"]');
  await page.goto('/?lang=en&lesson=bad-gateway');
  await expect(errors).toContainText('100% of the requests fail', { timeout: 30_000 });
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await expect(status).toContainText('100% fail');
  await page.locator('[data-id="users/stop"]').click();
  await expect(errors).toContainText('No load is being sent to books.example.com/books/');
  await strip.choose('rebuild');
  await expect(errors).toContainText('100% of the requests fail', { timeout: 30_000 });
  await page.evaluate(() => window.kubarium.kubectl('rollout undo deploy/catalog -n bookshop'));
  await strip.press('forward');
  await strip.expectPhase('done');
  await expect(status).toContainText(/% failed for/);
});
