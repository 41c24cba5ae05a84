import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test('a stuck rollout is the same in the page, on its slide and after going live', async ({
  page,
}) => {
  const run = (line: string) =>
    page.evaluate(async (command) => {
      await window.kubarium.kubectl(command);
      await window.kubarium.advance('20s');
    }, line);
  await page.goto('/?lang=en&seed=1&details=0&view=application&paused=1&scenario=small');
  await page.evaluate(() => window.kubarium.ready);
  await run('create deployment web --image=nginx:1.27 --replicas=4');
  await run('expose deployment web --port=80');
  await run('set image deployment/web nginx=nginx:1.277');
  const panel = page.getByRole('region', { name: 'Rollout of web' });
  await expect(panel.getByRole('table')).toContainText('stuck; Now: 5 Pods, 3 ready');
  const pods = await panel.getByRole('rowheader').allTextContents();
  expect(pods).toHaveLength(5);

  const download = page.waitForEvent('download');
  await chooseEntry(page, 'share/picture');
  expect((await download).suggestedFilename()).toMatch(/\.png$/);

  await chooseEntry(page, 'share/slide');
  await page.getByRole('button', { name: /^Edit slide 1/ }).click();
  await page.getByRole('button', { name: 'Present from here' }).click();
  const slide = page.locator('[data-id="lecture"][aria-busy="false"]');
  await expect(slide.getByRole('rowheader')).toHaveText(pods);
  await expect(slide.getByRole('table')).toContainText('stuck; Now: 5 Pods, 3 ready');
  await page.keyboard.press('l');
  await page.locator('[data-id="live/playground"]').click();
  await expect(panel.getByRole('rowheader')).toHaveText(pods);
});

test('Now and Draft leave the number of a rollout’s Pods in sight', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  await page.goto('/?lang=en&view=application&paused=1#template=rollout&wait=40s');
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.shown();
    await window.kubarium.kubectl('set image deployment/shop shop=nginx:1.277');
    await window.kubarium.advance('20s');
  });
  const [picture, choice] = [page.locator('.rollout-box'), page.locator('.draft-switch')];
  await expect(picture).toBeVisible();
  const { y, height } = (await choice.boundingBox())!;
  expect((await picture.boundingBox())!.y).toBeGreaterThanOrEqual(y + height);
});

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
