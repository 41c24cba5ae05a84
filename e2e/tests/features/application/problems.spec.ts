import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test.use({ idleLoads: 'monaco' });

const WEB = `apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: webb} # by label
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
`;

test('a dead Service is counted, underlined and fixed in its file, and Undo takes the fix back', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&pace=100');
  await editor.paste(WEB);
  await editor.apply.click();
  const count = page.locator('[data-id="button/problems"]');
  await expect(count).toHaveAccessibleName('1 problem');
  await expect(editor.region.locator('.squiggly-error')).toHaveCount(1);
  expect(await page.evaluate(() => window.kubarium.problems())).toEqual([
    {
      id: 'selector-matches-nothing',
      object: 'Service/default/web',
      sentence: '0 Pods match app=webb; 1 has app=web.',
    },
  ]);

  await count.click();
  // The Service has a problem before the Pod exists. That one, and the Apply's story, must have passed.
  await expect(page.getByRole('dialog')).toContainText('1 has app=web');
  await expect(page.getByRole('dialog')).toContainText(/yaml:5.*kubectl get endpointslices/);
  await page.evaluate(() => window.kubarium.shown());
  await page.getByRole('dialog').getByRole('button', { name: 'Service default/web' }).click();
  await expect(page.locator('[data-id="caption"]')).toContainText('app=webb');
  // Beside the inspector the diagram is narrow, so a callout may stand below it.
  const callout = page.locator('.problem-callout');
  await callout.getByRole('button', { name: 'Select app=web' }).click();
  await expect(editor.region).toContainText('selector: {app: web} # by label');

  await callout.getByRole('button', { name: 'Set targetPort to 80' }).click();
  await expect(page.locator('[data-id="problems/none"]')).toBeVisible();
  await expect(editor.region).toContainText(/targetPort:\s*80}/);
  await expect(editor.region.locator('.squiggly-error')).toHaveCount(0);

  await page.locator('[data-id="button/undo"]').click();
  await expect(editor.text).toHaveValue(/targetPort: 8080}/);
  await expect(callout).toContainText('8080');
});

test('a warning of the API server takes the place of “No problems”', async ({ page, editor }) => {
  await page.goto('/?lang=en&seed=1&pace=100&view=application');
  await editor.paste(`apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: nginx, image: "nginx:1.27", env: [{name: MODE}, {name: MODE}]}]}
`);
  await editor.apply.click();
  await expect(page.locator('[data-id="problems/warnings"]')).toHaveAccessibleName('1 warning');
  await expect(page.locator('[data-id="problems/none"]')).toHaveCount(0);
});
