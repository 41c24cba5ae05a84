// The map with users: `npm run bench -- users`.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import '../../tests/fixtures/kubarium.ts';
import { rounds, typical, untilIdle } from './busy.ts';
import { report } from './shared.ts';

/** Requests are made cheap, so that the shop keeps up and both rates draw the same picture. */
const SHOP = readFileSync(
  new URL('../../../src/course/scenarios/templates/online-shop.yaml', import.meta.url),
  'utf8',
).replace('cpu-per-request: 40ms', 'cpu-per-request: 500us');

test('users', async ({ browser, page }) => {
  await page.goto('/?lang=en&seed=1&details=0&scenario=mixed');
  await page.evaluate(async (manifest) => {
    await window.kubarium.ready;
    await window.kubarium.pause();
    await window.kubarium.apply(manifest);
    await window.kubarium.advance('1m');
    await window.kubarium.play(1);
  }, SHOP);
  await untilIdle(page);
  await page.locator('[data-id="users/send"]').click();
  await expect(page.locator('[data-id="stream"]')).toBeVisible();
  const busyAt = async (): Promise<number> => {
    await page.waitForTimeout(10_000);
    const all = await rounds(browser, page);
    return typical(all, 0.99);
  };
  const at20 = await busyAt();
  await page.locator('[data-id="users/rate"]').click();
  await page.locator('[data-id="users/rate/200"]').click();
  const at200 = await busyAt();
  const what = 'main thread busy a frame, p99, on the map with users';
  report(figure('users', `${what}, 20 requests a second`, at20, { unit: 'ms', target: '<= 16' }));
  report(figure('users', `${what}, 200 against 20`, at200 / at20, { unit: 'x', target: '<= 1.1' }));
});
