import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test.describe('bad input is answered at its line, and the page lives on', () => {
  test('five hundred documents get an answer @release', async ({ page, editor }) => {
    await page.goto('/?lang=en&seed=1&pace=1');
    const many = Array.from(
      { length: 500 },
      (_, i) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c${i} }\n`,
    );
    await editor.paste(many.join('---\n'));
    await editor.apply.click();
    await expect(editor.answers).toContainText('configmap/c499 created', { timeout: 60_000 });
  });
});
