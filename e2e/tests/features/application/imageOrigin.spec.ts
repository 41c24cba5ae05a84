import { expect, type Page } from '@playwright/test';
import { imageExamples } from '../../../../src/testing/imageExamples.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

async function open(page: Page, query: string, lines: readonly string[]) {
  const steps = lines.map((line) => `do=${encodeURIComponent(line)}`).join('&');
  await page.goto(`./?lang=en&paused=1&scenario=default&view=application&${query}#${steps}`);
  await page.waitForFunction(() => 'kubarium' in window);
  await page.evaluate(() => window.kubarium.ready);
  return page.getByRole('region', { name: 'Where the image comes from' });
}

const advance = (page: Page) => page.evaluate(() => window.kubarium.advance('60s'));

test('a pull problem leads to the picture, whose inputs fix it and change the manifest', async ({
  page,
  editor,
}) => {
  const picture = await open(page, '', imageExamples().onlyLocal);
  const places = picture.getByRole('list');
  const press = (name: string) => picture.getByRole('button', { name }).press('Enter');
  await page.locator('[data-id="picture/image-not-found"]:visible').click();
  await expect(places).toContainText('The image is only here');
  expect((await (await axeFor(page, '.origin')).analyze()).violations).toEqual([]);
  await press('push');
  await expect(places).toContainText('The image is available now');
  await advance(page);
  await expect(places).toContainText('worker-1 pulled');
  await press('Build again');
  await expect(places).toContainText('This build is only here');
  await press('push');
  await expect(places).toContainText('A later push moved the tag');

  const policy = picture.getByRole('combobox', { name: 'imagePullPolicy' });
  // An Apply needs a running clock.
  await page.evaluate(() => window.kubarium.play(1));
  await policy.selectOption('Always');
  await expect(picture).toContainText('A node asks at every container start.');
  await expect(editor.answers).toContainText('configured');
  await expect(editor.text).toHaveValue(/imagePullPolicy: Always/);
  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(policy).toHaveValue('IfNotPresent');

  await press('App behavior');
  await expect(page.getByRole('dialog')).toContainText(/team\/hello:v1.*old and new builds/);
  await page.keyboard.press('Escape');
  await expect(picture.getByRole('button', { name: 'App behavior' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(picture).toBeHidden();
});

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
