import { expect, type Page } from '@playwright/test';
import { imageExamples } from '../../../../src/tooling/testing/imageExamples.ts';
import { test } from '../../fixtures/test.ts';

async function open(page: Page, query: string, lines: readonly string[]) {
  const steps = lines.map((line) => `do=${encodeURIComponent(line)}`).join('&');
  await page.goto(`./?lang=en&paused=1&scenario=default&view=application&${query}#${steps}`);
  await page.waitForFunction(() => 'kubarium' in window);
  await page.evaluate(() => window.kubarium.ready);
  return page.getByRole('region', { name: 'Where the image comes from' });
}

const advance = (page: Page) => page.evaluate(() => window.kubarium.advance('60s'));

test('an embed on a phone adds and removes the Secret @release', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const picture = await open(
    page,
    'embed=application&show=image&subject=Pod/default/hello',
    imageExamples().secret,
  );
  await expect(picture).toContainText('is in the namespace kube-public');
  await picture.getByRole('button', { name: 'Add Secret' }).click();
  await expect(picture.getByRole('button', { name: 'Remove Secret' })).toBeEnabled();
  await advance(page);
  await expect(picture.getByRole('list')).toContainText('unlocks the registry');
  await page.evaluate(() => window.kubarium.play(10));
  await picture.getByRole('button', { name: 'Remove Secret' }).click();
  await expect(picture.getByRole('list')).toContainText('Even a cached copy requires one.');
  await expect(page.getByRole('region', { name: 'Editor' })).toBeHidden();
});
