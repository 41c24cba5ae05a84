import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

test('a template of Gateway API enables its add-on on a new page @release', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&pace=10');
  await page.getByRole('button', { name: 'Templates' }).click();
  await page.locator('[data-id="template/gateway-https"]').click();
  await editor.apply.click();
  await expect(page.getByText('6 objects created')).toBeVisible();
  const line = 'kubectl get gateway bank -o jsonpath={.status.conditions[*].reason}';
  await expect
    .poll(async () => (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout)
    .toBe('Accepted Programmed');
});
