import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });

test.use({ viewport: { width: 1440, height: 900 } });

test('the view opens after the first Apply by hand that makes a Service @release', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&details=0&pace=10');
  await page.getByRole('button', { name: 'Templates' }).click();
  await byId(page, 'template/service').click();
  await editor.apply.click();
  await expect(tab(page, 'Application')).toHaveAttribute('aria-selected', 'true');
});

test('a block opens the Pod that its link names @release', async ({ page }) => {
  await page.goto(
    '/?lang=en&embed=application&show=Pod/default/web&paused=1#template=service&wait=5s',
  );
  await expect(page).toHaveURL(/show=Pod%2Fdefault%2Fweb-\w+-\w+/);
  await expect(byId(page, 'link/open')).toHaveAttribute('href', /view=application/);
});

test('in a block without the map, the scene of scheduling covers the view @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&embed=application,inspector&pace=10#Pod/default/web');
  await expect(byId(page, 'link/open')).toBeVisible();
  await page.evaluate(() => window.kubarium.kubectl('kubectl run web --image=nginx'));
  await page.getByRole('button', { name: 'Why, step by step' }).click();
  await expect(page.locator('.scene-cover')).toBeVisible();
  await expect(byId(page, 'link/open')).toHaveAttribute('href', /view=application/);
});
