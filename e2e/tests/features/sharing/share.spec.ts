import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: shared }
spec: { containers: [{ name: c, image: "nginx:1.27" }] }
`;

test('a link and a file reproduce the run: same state, same selection, and they say so', async ({
  page,
  cluster,
}, info) => {
  await page.goto('/?lang=en&seed=9&paused=1');
  const hash = await page.evaluate(async (yaml) => {
    await window.kubarium.ready;
    await window.kubarium.advance('12s');
    await window.kubarium.apply(yaml);
    await window.kubarium.advance('20s');
    return window.kubarium.hash();
  }, POD);
  await cluster.pod('default/shared', 'Running').getByRole('button').first().click();
  await chooseEntry(page, 'share/link');
  const link = await page.getByRole('textbox', { name: 'Link to this moment' }).inputValue();
  expect(link.length).toBeLessThan(8192);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const file = info.outputPath('run.kubarium');
  await (await saved).saveAs(file);
  expect(readFileSync(file, 'utf8')).toMatch(/^1\./);

  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByText('identical to the original')).toBeVisible();
  expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);
  await expect(cluster.pod('default/shared', 'Running')).toBeVisible();
  await expect(page).toHaveURL(/#Pod\/default\/shared$/);

  await page.goto('/?lang=en&seed=1&paused=1');
  await chooseEntry(page, 'share/link');
  await page.getByLabel('Open a file…').setInputFiles(file);
  await expect(page.getByText('identical to the original')).toBeVisible();
  await expect(cluster.pod('default/shared')).toBeVisible();
});

test('a broken link is explained and the page still opens @release', async ({ page, cluster }) => {
  await page.goto('/?lang=en&seed=1#run=1.abcdefg');
  const alert = page
    .getByRole('alert')
    .filter({ hasText: 'The shared cluster could not be opened' });
  await expect(alert).toBeVisible();
  await expect(cluster.node('worker-1')).toBeVisible();
});
