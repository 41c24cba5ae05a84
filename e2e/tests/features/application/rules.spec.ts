import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test('a quota opens in place of its callout, moves no card, and shows how it refused', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&pace=100&view=application');
  const run = (line: string) =>
    page.evaluate(async (command) => {
      await window.kubarium.ready;
      await window.kubarium.kubectl(command);
      await window.kubarium.advance('5s');
    }, line);
  await run('create deployment web --image=nginx');
  await run('create quota team --hard=pods=1');
  const rule = page.locator('[data-id="rule/quota"]');
  await expect(rule).toHaveText('ResourceQuota 1 of 1 Pod');
  const card = page.locator('[data-id="Deployment/default/web"]');
  const placeOfCard = () => card.evaluate(({ style }) => [style.left, style.top]);
  const before = await placeOfCard();

  await run('scale deployment web --replicas=4');
  const tab = rule.getByRole('button', { name: /^ResourceQuota, at most 1 Pod.*3 refused$/ });
  await expect(tab).toBeVisible();
  await expect(page.locator('[data-id="outline"]')).toHaveText(/web × 3 not created$/);
  await expect(rule.locator('[data-id="remedy/quota-exceeded"]')).toBeVisible();
  await expect(page.locator('.problem-callout')).toHaveCount(0);
  expect(await placeOfCard()).toEqual(before);

  await tab.press('Enter');
  await rule.getByRole('button', { name: 'Why?' }).press('Enter');
  await expect(page.locator('.scene-cover[data-scene="gates"]')).toBeVisible();
});
