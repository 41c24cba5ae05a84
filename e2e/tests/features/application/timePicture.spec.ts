import { expect } from '@playwright/test';
import { script, web } from '../../../../src/tooling/testing/time/timeManifests.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

test('the Over time picture works by keyboard and pointer, and leaves the clock alone', async ({
  page,
}) => {
  await page.goto(
    '/?lang=en&seed=1&details=0&view=application&show=time&subject=Deployment/default/web',
  );
  const now = await page.evaluate(
    async (manifest) => {
      const { kubarium } = window;
      await kubarium.ready;
      await kubarium.pause();
      await kubarium.apply(manifest);
      await kubarium.advance('50s');
      return kubarium.now();
    },
    JSON.stringify(web(2, script('web', 'sleep 10; exit 3'))),
  );
  const picture = page.getByRole('application', { name: /^Pods over time/ });
  const closeUp = picture.locator('[data-panel="close-up"]');
  const caption = page.locator('[data-id="caption"]');
  await expect(picture).toContainText('40 s');
  await expect(page.locator('[data-id="region/time"]')).toHaveAttribute('aria-busy', 'false');

  await picture.press('ArrowDown');
  await expect(caption).toContainText('Pending, no node yet');
  await picture.press('ArrowRight');
  await expect(caption).toContainText('creating');
  await picture.press('Enter');
  await expect(closeUp).toBeVisible();
  await picture.press('Escape');
  await expect(closeUp).toBeHidden();

  await picture.getByText('exit code 3', { exact: true }).first().click();
  await expect(caption).toContainText(/web…\w+ at 1\d/);
  await picture.getByRole('button', { name: 'Close' }).click();
  await expect(closeUp).toBeHidden();
  await expect(picture).toBeFocused();
  await picture.press('Tab');
  await expect(page.locator('.time-picture:focus-within')).toHaveCount(0);
  expect(await page.evaluate(() => window.kubarium.now())).toBe(now);
});
