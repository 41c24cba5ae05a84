import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
`;

test.describe('time', () => {
  test.beforeEach(async ({ page }) => {
    await page.goto('/?lang=en&seed=7&paused=1');
    await page.evaluate(() => window.kubarium.ready);
    await page.evaluate((yaml) => window.kubarium.apply(yaml), POD);
    await page.evaluate(() => window.kubarium.advance('30s'));
  });

  test('a step back shows the cluster as it was and leads back to the same end; Undo stays undone', async ({
    page,
    cluster,
  }) => {
    await expect(cluster.pod('default/web', 'Running')).toBeVisible();
    const hash = await page.evaluate(() => window.kubarium.hash());
    const now = await page.evaluate(() => window.kubarium.now());
    await page.getByRole('button', { name: 'Step back' }).click();
    await expect(page.getByText('In the past')).toBeVisible();
    expect(await page.evaluate(() => window.kubarium.now())).toBeLessThan(now);
    await openPlace(page, 'timeline');
    await page.getByRole('button', { name: /^1\. kubectl asks the API server/ }).click();
    await expect(cluster.pod('default/web')).toHaveCount(0);
    await expect(page.getByRole('region', { name: 'Message' })).toContainText('kind: Pod');
    await page.getByRole('button', { name: 'Back to now' }).click();
    await expect(cluster.pod('default/web', 'Running')).toBeVisible();
    expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);

    await page.getByRole('button', { name: 'Undo the last change' }).click();
    await expect(cluster.pod('default/web')).toHaveCount(0);
    await expect(page.getByText('Undone: creating pods/web')).toBeVisible();
    await page.evaluate(() => window.kubarium.advance('1m'));
    expect((await page.evaluate(() => window.kubarium.kubectl('kubectl get pods'))).stdout).toBe(
      '',
    );
    await page.getByRole('button', { name: 'Branches' }).click();
    await page.getByRole('menuitemcheckbox', { name: /^Branch 1/ }).click();
    await expect(cluster.pod('default/web', 'Running')).toBeVisible();
    await page.getByRole('button', { name: 'Undo the last change' }).click();
    await page.getByRole('button', { name: 'Redo' }).click();
    await expect(cluster.pod('default/web', 'Running')).toBeVisible();

    // kubectl is answered from the moment that Undo leads to, not from one on the way.
    await page.evaluate(() => window.kubarium.kubectl('kubectl delete pod web --wait=false'));
    await page.evaluate(() => window.kubarium.advance('40s'));
    const { stdout } = await page.evaluate(() => {
      document.querySelector<HTMLElement>('[data-id="button/undo"]')!.click();
      return window.kubarium.kubectl('kubectl get pods');
    });
    expect(stdout).toMatch(/web +1\/1 +Running +0 +3\ds/);
  });

  test('the scrubber goes to any moment; a change there starts a branch and the old future is kept', async ({
    page,
    cluster,
  }) => {
    await page.getByRole('slider', { name: 'Moment' }).fill('0');
    await expect(cluster.pod('default/web')).toHaveCount(0);
    const other = POD.replaceAll('web', 'other');
    await page.evaluate((yaml) => window.kubarium.apply(yaml), other);
    await page.evaluate(() => window.kubarium.advance('10s'));
    await expect(cluster.pod('default/other', 'Running')).toBeVisible();
    await page.getByRole('button', { name: 'Branches' }).click();
    await page.getByRole('menuitemcheckbox', { name: /^Branch 1/ }).click();
    await expect(cluster.pod('default/web', 'Running')).toBeVisible();
    await expect(cluster.pod('default/other')).toHaveCount(0);
  });
});

test('a presentation goes hop by hop with a clicker’s keys @release', async ({ page }) => {
  await page.goto('/?lang=en&seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.evaluate((yaml) => window.kubarium.apply(yaml, { wait: false }), POD);
  await page.getByRole('button', { name: 'Present' }).click();
  const sentence = page.getByRole('heading', { level: 1 });
  await expect(sentence).toContainText('Press Space');
  await page.keyboard.press('PageDown');
  await expect(sentence).toContainText('kubectl asks the API server to create Pod default/web');
  await page.keyboard.press('PageDown');
  await expect(sentence).toContainText('The API server authenticates');
  await page.keyboard.press('PageUp');
  await expect(sentence).toContainText('kubectl asks the API server');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Inspector' })).toBeVisible();
});
