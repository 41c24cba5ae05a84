import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

const SHOP = readFileSync(
  new URL('../../../../src/course/scenarios/templates/shop.yaml', import.meta.url),
  'utf8',
);

test('who may talk: a cell shows its deciding line, gets a rule, and a draft draws the change back', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1&pace=10&view=application&show=matrix');
  await editor.paste(SHOP);
  await page.evaluate(async (text) => {
    await window.kubarium.apply(text);
    await window.kubarium.advance('30s');
  }, SHOP);
  const grid = page.getByRole('grid', { name: 'Who may talk' });
  await expect(grid.getByRole('button', { name: 'stock to catalog: dropped' })).toBeVisible();
  await grid.getByRole('button', { name: 'web to catalog: allowed' }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(grid.getByRole('button', { name: 'stock to catalog: dropped' })).toBeFocused();
  await page.keyboard.press('Enter');
  const panel = page.getByRole('region', { name: 'From stock to catalog' });
  await expect(page.locator('[data-id=caption]')).toContainText('stock cannot call catalog.');
  await expect(panel).toContainText('Can traffic leave stock? Yes.');
  await expect(panel).toContainText(
    'only-web selects catalog. There is one rule, and it allows only app=web.',
  );
  await expect(panel.locator('[data-lit=true]').last()).toContainText('app: web');
  await expect(editor.region.locator('.lit-line').first()).toBeAttached();
  expect((await (await axeFor(page, '.reach')).analyze()).violations).toEqual([]);

  await page.evaluate(() => window.kubarium.play());
  await panel.getByRole('button', { name: 'Write a rule that allows it' }).click();
  await expect(grid.getByRole('button', { name: 'stock to catalog: allowed' })).toBeVisible();
  await expect(panel).toContainText('A rule allows app=stock on port 5678.');
  await page.keyboard.press('Escape');
  await expect(panel).toBeHidden();
  await expect(grid.getByRole('button', { name: 'stock to catalog: allowed' })).toBeFocused();

  await editor.paste(SHOP);
  await editor.region.getByRole('button', { name: 'See draft' }).click();
  await page.getByRole('button', { name: 'Changes', exact: true }).click();
  const changes = page.getByRole('region', {
    name: 'Connectivity in bookshop: 1 cell would change',
  });
  await expect(changes).toContainText('before: allowed; after: dropped');
});
