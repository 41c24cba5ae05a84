import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

const manifest = (more = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.27"${more}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`;

/** A second worker has to start and compute two runs. */
const COMPUTED = { timeout: 60_000 };

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test.use({ viewport: { width: 1366, height: 768 } });

test('Compare draws an edit and the applied version without changing the cluster', async ({
  page,
  editor,
}) => {
  test.slow();
  const steps = `apply=${encodeURIComponent(manifest())}&wait=15s&do=kubectl+rollout+restart+deploy/web&wait=15s`;
  await page.goto(
    `/?lang=en&seed=1&scenario=lesson&paused=1&details=0&view=application&show=time#${steps}`,
  );
  await expect(byId(page, 'time/since')).toHaveText('since you deployed again', COMPUTED);
  await expect(page.locator('.link-note.running')).toBeHidden(COMPUTED);
  const hash = await page.evaluate(() => window.kubarium.hash());
  const compare = editor.region.getByRole('button', { name: 'Compare', exact: true });
  await expect(compare).toBeHidden();

  await page.getByRole('tab', { name: 'Diagram' }).click();
  await editor.paste(manifest(', lifecycle: {preStop: {sleep: {seconds: 5}}}'));
  await compare.click();
  await expect(byId(page, 'run/announcement')).toHaveText(
    /^Before, [1-9]\d* of .* After, 0 of /,
    COMPUTED,
  );
  await expect(page.getByRole('radio', { name: 'Deploy again' })).toBeChecked();
  await expect(byId(page, 'compare/differs')).toContainText('Apply can differ');
  await expect(byId(page, 'compare/verdict')).toHaveText('Your edit helps', COMPUTED);
  const picture = page.locator('.time-picture');
  await expect(picture).toBeInViewport({ ratio: 0.99 });

  await picture.press('ArrowDown');
  await expect(byId(page, 'caption')).toContainText('Before, web');
  await picture.press('Enter');
  await expect(picture.locator('[data-panel=close-up]')).toBeVisible();
  await expect(byId(page, 'run/after')).toBeHidden();
  await picture.press('Escape');
  await expect(byId(page, 'run/after')).toBeVisible();
  await byId(page, 'time/table').click();
  await expect(page.getByRole('table', { name: 'After: What happened' })).toContainText('preStop');
  expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);

  await byId(page, 'compare/save').click();
  await expect(
    page.getByRole('heading', { name: 'What does this edit change for web?' }),
  ).toBeVisible(COMPUTED);
});

test('the action plays a run up to its notes, but not with reduced motion @release', async ({
  page,
}) => {
  test.slow();
  await page.goto('/?lang=en&experiment=deploy');
  await expect(byId(page, 'run/before/outcome')).toBeVisible(COMPUTED);
  await byId(page, 'experiment/action').click();
  const playing = page.locator('.time-runs[data-playing]');
  await expect(playing.locator('[data-note]').first()).toBeVisible();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(playing).toHaveCount(0);
});
