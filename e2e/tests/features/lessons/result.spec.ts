import { expect } from '@playwright/test';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

test.use({ viewport: { width: 1366, height: 641 } });

test('a fault that is fixed by hand ends on After, with its cause in Before, also after a reload', async ({
  page,
  terminal,
}) => {
  const strip = new TaskStrip(page);
  const result = page.getByRole('region', { name: 'Before and after the task' });
  const choice = (name: string) => strip.region.getByRole('radio', { name });
  await page.goto('/?lang=en&lesson=wrong-selector&pace=10');
  await strip.expectPhase('open');
  await expect(choice('Before')).toHaveCount(0);
  await terminal.enter(`echo ${'x'.repeat(80)}`);
  await expect(terminal.region.locator('.xterm-rows > div', { hasText: /^x{80}/ })).toHaveCount(1);
  await terminal.enter('kubectl set selector service web app=web');
  await strip.expectPhase('done');
  await expect(choice('After')).toBeChecked();
  await expect(result).toContainText('web');
  expect((await result.boundingBox())!.height).toBeGreaterThan(400);
  await expect(terminal.line).toBeFocused();

  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await choice('After').press('ArrowLeft');
  await expect(choice('Before')).toBeChecked();
  await expect(result.locator('.problem').first()).toContainText('app=website');
  const { stdout } = await page.evaluate(() => window.kubarium.kubectl('get service web -o wide'));
  expect(stdout).toMatch(/app=web$/m);
  await page.keyboard.press('Escape');
  await expect(choice('Live')).toBeChecked();
  await expect(result).toHaveCount(0);
  await expect(page.locator('[data-id="Service/default/web"]')).toBeVisible();
});
