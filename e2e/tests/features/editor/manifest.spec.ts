import { expect } from '@playwright/test';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import { test } from '../../fixtures/test.ts';

const SERVICE = `apiVersion: v1
kind: Service
metadata: { name: blog }
spec: { selector: { app: blog }, ports: [{ port: 80 }] }
`;
const DEPLOYMENT = `${'# A comment.\n'.repeat(30)}apiVersion: apps/v1
kind: Deployment
metadata: { name: blog }
spec:
  replicas: 1
  selector: { matchLabels: { app: blog } }
  template:
    metadata: { labels: { app: blog } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerport: 80
`;

for (const [width, height, textHeight] of [
  [1366, 768, 300],
  [390, 844, 90],
] as const) {
  test(`an error of Apply all appears once, at its line, in a window of ${width} px${width < 900 ? ' @release' : ''}`, async ({
    page,
    editor,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto('/?lang=en&details=0');
    await page.evaluate(() => window.kubarium.ready);
    await dropFiles(page.getByRole('main'), [
      ['service.yaml', SERVICE],
      ['web.yaml', DEPLOYMENT],
    ]);
    await page.getByRole('button', { name: 'Apply all' }).click();
    const caption = page.locator('[data-id="caption"]');
    await expect(caption).toContainText(
      'Deployment blog was rejected. Fix the marked line in web.yaml',
    );
    await expect(page.locator('[data-id="problems/rejected"]')).toBeVisible();
    await expect(editor.region.getByRole('button', { name: /line 44/i })).toHaveCount(1);
    await expect(editor.region.locator('.problem-line.red').first()).toBeInViewport();
    const text = await editor.region.locator('.editor-text').boundingBox();
    expect(text!.height).toBeGreaterThanOrEqual(textHeight);
    const repair = editor.diagnostics.getByRole('button', { name: 'Use containerPort' });
    await expect(repair).toBeInViewport({ ratio: 1 });
    await repair.click();
    await expect(editor.answers).toHaveText('deployment.apps/blog created');
    await expect(caption).not.toContainText('rejected');

    await page.evaluate(() => window.kubarium.play(10));
    await page.evaluate(() => window.kubarium.kubectl('scale deployment blog --replicas=2'));
    await editor.region.getByRole('button', { name: 'Differs from the cluster' }).click();
    await expect(editor.region).toContainText('Line 35 In the cluster, replicas is 2.');
  });
}

test('a line gets its note when the caret leaves, the repair is one step of Undo, and F8 goes to the next note', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&paused=1');
  await editor.paste('apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\nimutable: true');
  await expect(editor.diagnostics).toHaveCount(1);
  await page.keyboard.type(' # mine');
  await expect(editor.diagnostics).toHaveCount(0);
  await page.keyboard.press('Enter');
  await editor.diagnostics.getByRole('button', { name: 'Use immutable' }).click();
  await expect(editor.region).toContainText('immutable: true # mine');
  await expect(editor.text).toBeFocused();
  await page.keyboard.press('ControlOrMeta+Z');
  await expect(editor.region).toContainText('imutable: true # mine');

  // Monaco has its own use for F8, and must leave it to the notes.
  await editor.paste(`apiVersion: v1
kind: Pod
metadata:
  name: Web_1
spec:
  restartPolicy: Sometimes
  containers: [{ name: c, image: "nginx:1.27" }]
`);
  await expect(editor.diagnostics).toHaveText([/^Line 4 .*1 more/]);
  await page.keyboard.press('F8');
  await page.keyboard.press('F8');
  await expect(editor.diagnostics).toHaveText([/^Line 6 /]);
});
