import { expect } from '@playwright/test';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const WRONG = {
  'write-pod':
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: "nginx:nope"}]}}',
  'write-service':
    '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: other}, ports: [{port: 81}]}}',
  'write-ingress':
    '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, spec: {rules: [{host: other.example.com}]}}',
  'write-blog':
    '{apiVersion: apps/v1, kind: Deployment, metadata: {name: blog}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}}}',
};

const ALL = Object.entries(WRONG).flatMap(([lesson, yaml]) =>
  ['en', 'ko'].map((language) => ({ lesson, yaml, language })),
);

for (const { lesson, yaml, language } of sweep(ALL, ALL.slice(0, 1))) {
  test(`after a failed Apply, ${lesson} shows the failing goal whole and one button: ${language}`, async ({
    page,
    context,
  }) => {
    const byId = (id: string) => page.locator(`[data-id="${id}"]`);
    const task = new TaskStrip(page);
    await page.setViewportSize({ width: 1366, height: 641 });
    await page.goto(`/?lang=${language}&lesson=${lesson}`);
    await task.expectPhase('open');
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate((text) => navigator.clipboard.writeText(text), yaml);
    await page.locator('.lesson-editor').getByRole('textbox').focus();
    await page.locator('.monaco-editor').first().waitFor();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.press('ControlOrMeta+V');
    const goal = page.locator('[data-id="lesson/condition"][data-state="unmet"]').first();
    await byId('button/apply').click();
    await expect(task.region.locator('.task-found').first()).toBeAttached();
    await expect(goal).toBeInViewport({ ratio: 0.99 });
    await expect(task.region.locator('.task-actions button')).toHaveCount(1);

    await page.locator('.task-text').evaluate((box) => box.scrollTo(0, 0));
    await byId('button/apply').click();
    await expect(goal).toBeInViewport({ ratio: 0.99 });

    await page.setViewportSize({ width: 390, height: 664 });
    for (const pane of ['editor', 'task']) {
      await byId(`tab/${pane}`).click();
      await expect(goal).toBeInViewport({ ratio: 0.99 });
      const cut = await goal.locator('p').evaluate((p) => p.scrollHeight - p.clientHeight);
      expect(cut).toBeLessThan(4);
    }
  });
}
