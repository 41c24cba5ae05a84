import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test('an embedded experiment uses the seed, and says that it has its own nodes', async ({
  page,
}) => {
  const drawn = page.locator('.experiment[aria-busy="false"]');
  const podName = async (parameters: string): Promise<string> => {
    await page.goto(`/?lang=en&embed=rollout${parameters}`);
    const name = /web-\w{8,10}-\w{5}/;
    await expect.poll(() => drawn.innerHTML()).toMatch(name);
    return name.exec(await drawn.innerHTML())![0];
  };
  const usual = await podName('');
  await expect(page.getByText('is ignored')).toHaveCount(0);
  expect(await podName('&seed=7&nodes=name=big,cpu=8')).not.toBe(usual);
  await expect(page.getByRole('note')).toContainText('the nodes parameter is ignored');
  await expect(page.locator('[data-id="link/open"]')).toHaveAttribute('href', /seed=7/);
});
