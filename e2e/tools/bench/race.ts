// Main-thread time while the race's slider is dragged: `npm run bench -- race`.
import type { Locator } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import { busy, FRAME_MS, MEASURE_MS, ROUNDS, typical } from './busy.ts';
import { report, wait } from './shared.ts';

/** Drags the slider from its start to its end, with one move in each frame. */
async function drag(slider: Locator): Promise<void> {
  const { mouse } = slider.page();
  const { x, y, width, height } = (await slider.boundingBox())!;
  const began = performance.now();
  await mouse.move(x + 1, y + height / 2);
  await mouse.down();
  for (let share = 0; share < 1;) {
    await wait(FRAME_MS);
    share = Math.min(1, (performance.now() - began) / MEASURE_MS);
    await mouse.move(x + share * width, y + height / 2);
  }
  await mouse.up();
}

test('race', async ({ browser, page }) => {
  await page.goto('/?lang=en&seed=1&view=traffic');
  await page.getByRole('button', { name: 'Race all five' }).click();
  await expect(page.locator('[data-id="caption"]')).toContainText('clearly slower');
  const slider = page.getByRole('slider', { name: 'Services' });
  const dragged = [];
  for (let round = 0; round < ROUNDS; round++) {
    const [frames] = await Promise.all([busy(browser, page, MEASURE_MS), drag(slider)]);
    await expect(slider).toHaveValue('30000');
    dragged.push(frames);
  }
  const what = 'main thread busy a frame, p95, while the slider is dragged to 30,000 Services';
  report(figure('race', what, typical(dragged, 0.95), { unit: 'ms', target: '<= 16' }));
});
