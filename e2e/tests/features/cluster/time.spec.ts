import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
`;

test('a presentation goes hop by hop with a clicker’s keys @release', async ({ page }) => {
  await page.goto('/?lang=en&seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.evaluate((yaml) => window.kubarium.apply(yaml, { wait: false }), POD);
  await chooseEntry(page, 'present/screen');
  const sentence = page.getByRole('heading', { level: 1 });
  await expect(sentence).toContainText('Press Space');
  await page.keyboard.press('PageDown');
  await expect(sentence).toContainText('kubectl asks the API server to create Pod default/web');
  await page.keyboard.press('PageDown');
  await expect(sentence).toContainText('The API server authenticates');
  await page.keyboard.press('PageUp');
  await expect(sentence).toContainText('kubectl asks the API server');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Editor' })).toBeVisible();
});
