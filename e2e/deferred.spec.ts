import { expect, test } from '@playwright/test';
import './fixtures/kubarium.ts';

const SECOND_FILE = /assets\/_?deferred-/;

test.use({ serviceWorkers: 'block' });

test("a cluster runs without the worker's second file; a command waits for it", async ({
  page,
}) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(SECOND_FILE, (route) => released.then(() => route.continue()));
  await page.goto('/?lang=en&seed=1&pace=max');
  await expect(page.locator('time.clock')).toContainText(/^(?!00:0)\d\d:\d\d:/);
  await expect(page.locator('.crash')).toHaveCount(0);
  const answer = page.evaluate(() => window.kubarium.kubectl('get pods -A'));
  release();
  expect(JSON.stringify(await answer)).toMatch(/coredns\S+ +1\/1 +Running +0/);
});

for (const [name, file] of [
  ['second', SECOND_FILE],
  ['first', /assets\/worker-/],
] as const) {
  test(`a missing ${name} file of the worker is explained, with a reload`, async ({ page }) => {
    await page.route(file, (route) => route.abort());
    await page.goto('/?lang=en&seed=1');
    if (name === 'second') await page.getByRole('button', { name: 'Apply', exact: true }).click();
    const fault = page.getByRole('alert').filter({ hasText: 'could not be fetched' });
    await expect(fault.getByRole('button', { name: 'Reload' })).toBeVisible();
  });
}
