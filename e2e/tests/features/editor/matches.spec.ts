import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const MANIFEST = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers: [{ name: web, image: nginx }]
${'\n'.repeat(60)}---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  ports: [{ port: 80 }]
  selector:
    app: web`;

test('a selector leads to the label that it must match', async ({ page, editor }) => {
  await page.goto('/?lang=en&seed=1');
  await editor.paste(MANIFEST);
  const row = page.locator('.match-row');
  await expect(page.getByText('Must match the Pods’ label on line 6')).toBeVisible();
  await row.getByRole('button', { name: 'Line 6' }).click();
  await expect(page.getByText('Must match the selector on line 77')).toBeVisible();
  await expect(row).toContainText('Service web selects');
  const box = await page.locator('.monaco-pane').boundingBox();
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.match-box, .match-words, .match-row')).toHaveCount(0);
  expect(await page.locator('.monaco-pane').boundingBox()).toEqual(box);
});
