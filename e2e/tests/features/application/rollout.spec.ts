import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test('the embed scrolls in a low frame, asks its host for a higher one, and plays @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 696, height: 340 });
  await page.goto('/?lang=en&embed=rollout');
  await expect(page.locator('.experiment[aria-busy="false"] [data-id="rollout"]')).toBeVisible();
  expect((await page.locator('#root').boundingBox())!.height).toBeGreaterThan(460);
  await page.mouse.move(300, 30);
  await page.mouse.wheel(0, 2000);
  await expect(page.locator('[data-id="link/open"]')).toBeInViewport();
  const [action, beat] = ['experiment/action', 'scene/beat'].map((id) =>
    page.locator(`[data-id="${id}"]`),
  );
  await action!.click();
  await expect(beat!).not.toBeEmpty();
  await action!.click();
  await expect(beat!).toBeEmpty();
});
