import { expect, type Page } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import '../../fixtures/kubarium.ts';
import { chooseEntry } from '../../fixtures/places.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function advance(page: Page, time: string): Promise<void> {
  await page.evaluate(async (by) => {
    await window.kubarium.pause();
    await window.kubarium.advance(by);
  }, time);
}

/** Returns the texts that are wider than the boxes that the layout has given them. */
const overflowing = (page: Page): Promise<string[]> =>
  page
    .locator('.users-map :is(.users-part, .users-text)')
    .evaluateAll((all) =>
      all.filter((el) => el.scrollWidth > el.clientWidth + 1).map((el) => el.textContent),
    );

test.beforeEach(async ({ page }) => {
  await page.goto('/?lang=en&seed=1&details=0&scenario=mixed&template=online-shop&wait=70s');
  await page.evaluate(() => window.kubarium.ready);
  await byId(page, 'users/send').click();
  await expect(byId(page, 'part/balancer')).toBeVisible();
  await advance(page, '5s');
});

test('a node is powered off by keys, and the map shows where requests end', async ({ page }) => {
  const rows = byId(page, 'map/users').getByRole('list', { name: 'Workloads' });
  await expect(rows.locator('.users-name')).toHaveText(['web3/3', 'catalog3/3', 'db1/1']);

  await byId(page, 'Node/worker-2').getByRole('button').focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('button', { name: 'Power off worker-2' }).first()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(byId(page, 'power/worker-2')).toHaveClass(/is-off/);
  await advance(page, '15s');
  await expect(page.locator('.users-ending')).toHaveText([/^\d+% time out$/, /^\d+% time out$/]);
  await expect(byId(page, 'caption')).toContainText('worker-2 is off, but still gets requests.');
  expect(await overflowing(page)).toEqual([]);
  const axe = await axeFor(page, '[data-id="region/cluster"]');
  axe.include('[data-id="region/traffic"]');
  expect((await axe.analyze()).violations).toEqual([]);

  const widths = () =>
    page.locator('.users-tank').evaluateAll((all) => all.map((el) => el.clientWidth));
  const before = await widths();
  await byId(page, 'Node/worker-3').click();
  await expect(page.locator('.users-tank.sel')).toBeInViewport({ ratio: 0.9 });
  expect(await widths()).toEqual(before);

  await byId(page, 'button/close-inspector').click();
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('.users-name')).toHaveCount(0);
  await expect(byId(page, 'part/control-plane')).toBeInViewport({ ratio: 1 });
  await expect(byId(page, 'region/traffic')).toBeInViewport({ ratio: 1 });
  expect(await overflowing(page)).toEqual([]);
});

test('the slide of an outage has the map with users, and what they got', async ({ page }) => {
  await byId(page, 'power/worker-2').click();
  await expect(byId(page, 'power/worker-2')).toHaveClass(/is-off/);
  await advance(page, '15s');
  await chooseEntry(page, 'share/slide');
  await expect(byId(page, 'recording/slide').locator('img')).toHaveCount(1);
  await chooseEntry(page, 'present/slides');
  const slide = page.locator('[data-step][aria-busy="false"]');
  await expect(slide.locator('.users-ending')).toHaveCount(2);
  await expect(slide).toContainText(/\d+% fail/);
  expect(await overflowing(page)).toEqual([]);
});
