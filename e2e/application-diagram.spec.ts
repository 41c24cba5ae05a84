import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from './fixtures/test.ts';

const SHOP = readFileSync(new URL('../src/scenarios/templates/shop.yaml', import.meta.url), 'utf8');
const item = (page: Page, name: RegExp) => page.getByRole('treeitem', { name });

/** Returns the lines of text that reach beyond their box in the page's own font. */
async function cutLines(page: Page): Promise<(string | null)[]> {
  await page.evaluate(() => document.fonts.ready);
  return page.locator('.dg-thing p > :last-child').evaluateAll((spans) =>
    spans.flatMap((span) => {
      const { right } = span.closest('.dg-thing')!.getBoundingClientRect();
      return span.getBoundingClientRect().right > right + 1 ? span.textContent : [];
    }),
  );
}

test.use({ viewport: { width: 1440, height: 900 } });

test('the diagram is walked by keys, scales a workload, and cuts no text', async ({ page }) => {
  await page.goto('/?lang=en&view=application&details=0&paused=1');
  await page.waitForFunction(() => window.kubarium);
  await page.evaluate(async (text) => {
    await window.kubarium.ready;
    await window.kubarium.apply(text);
    await window.kubarium.advance('30s');
  }, SHOP);
  await expect(item(page, /^Service web,.* 2 of 2 Pods ready/)).toBeVisible();
  await expect(
    page.getByRole('tree').locator('[tabindex="0"], button:not([tabindex])'),
  ).toHaveCount(1);
  await expect.poll(() => cutLines(page)).toEqual([]);

  await item(page, /^Namespace bookshop/).focus();
  for (const key of ['ArrowDown', 'ArrowRight', 'ArrowDown']) await page.keyboard.press(key);
  await expect(item(page, /^Deployment web/)).toBeFocused();
  await page.getByRole('tree').getByRole('button', { name: 'One more replica' }).click();
  await page.evaluate(() => window.kubarium.advance('15s'));
  await expect(item(page, /^Pod web-\S+, ready/)).toHaveCount(3);

  await item(page, /^Deployment web/).press('Enter');
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('web');
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await expect(page.locator('[data-id="browser/address"]')).toBeFocused();

  await page.setViewportSize({ width: 1366, height: 560 });
  await expect(page.locator('[data-frame="bookshop"]')).toHaveAttribute('data-flat');
  await expect.poll(() => cutLines(page)).toEqual([]);

  await page.setViewportSize({ width: 1212, height: 600 });
  await expect(page.locator('[data-frame="bookshop"]')).toHaveAttribute('data-form', 'small');
  await item(page, /^Deployment web/).press('Enter');
  await expect(item(page, /^Pod web/)).toHaveCount(3);
  await expect.poll(() => cutLines(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(item(page, /^Pod web/)).toHaveCount(0);
  await expect(item(page, /^Deployment web/)).toBeFocused();
});
