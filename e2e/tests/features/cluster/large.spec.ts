import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

test('a large cluster is explored by keyboard: map, search, lists and the lab', async ({
  page,
}) => {
  await page.addInitScript(() => {
    Object.defineProperty(Navigator.prototype, 'language', { value: 'en-US@posix' });
  });
  await page.goto('/?lang=en&seed=1&scenario=large-500&paused=1&pace=1');
  await page.evaluate(() => window.kubarium.ready);
  const heading = page.getByRole('region', { name: 'Inspector' }).locator('.subject-head h2');
  await page.locator('[data-id="field/nodes"]').press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(heading).toHaveText('worker-4');

  const search = page.getByRole('searchbox', { name: 'Search objects' });
  await search.fill('pods default/web');
  await expect(page.locator('[data-id="count/rows"]')).toHaveText('300 rows');
  await search.press('ArrowDown');
  await page.keyboard.press('End');
  const last = page.locator('[aria-rowindex="301"]');
  await expect(last).toBeInViewport();
  await page.keyboard.press('Enter');
  await expect(heading).toHaveText((await last.getAttribute('data-id'))!.split('/')[2]!);
  expect(await page.getByRole('grid').getByRole('row').count()).toBeLessThan(60);

  await openPlace(page, 'controlplane');
  await expect(page.getByRole('region', { name: 'Control plane' })).toContainText('cp-1');
  await openPlace(page, 'traffic');
  await page.getByLabel('Find a Service').fill('team-9/app-42');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /app-42/ }).first()).toBeVisible();
});
