import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import './fixtures/kubarium.ts';
import { test } from './fixtures/test.ts';

const sample = (name: string) => readFileSync(new URL(`released/${name}`, import.meta.url));

async function expectWorkOfRelease(page: Page): Promise<void> {
  await page.evaluate(() => window.kubarium.ready);
  const { stdout } = await page.evaluate(() => window.kubarium.kubectl('get pods -o wide'));
  expect(stdout.match(/^web-.* Running .* small /gm)).toHaveLength(2);
  await expect(page.locator('[data-id="Node/big"]').first()).toContainText('gpu');
  for (const name of ['note.yaml', 'team.yaml'])
    await expect(page.getByRole('button', { name, exact: true })).toBeAttached();
}

test('a link from 1.1.0 opens with its nodes and files', async ({ page }) => {
  await page.goto(`/?lang=en#run=${sample('1.1.0.kubarium').toString()}`);
  await expectWorkOfRelease(page);
});

test.describe('work that 1.1.0 saved in the browser', () => {
  test.use({
    storageState: async ({ baseURL }, provide) => {
      const stored = JSON.parse(gunzipSync(sample('1.1.0.storage.gz')).toString()) as {
        localStorage: { name: string; value: string }[];
      };
      await provide({ cookies: [], origins: [{ ...stored, origin: new URL(baseURL!).origin }] });
    },
  });

  test('opens with its nodes and files', async ({ page }) => {
    await page.goto('/?lang=en');
    await expectWorkOfRelease(page);
  });
});
