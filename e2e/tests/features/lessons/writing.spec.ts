import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { test } from '../../fixtures/diskTest.ts';
import { EditorPanel } from '../../fixtures/EditorPanel.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { TerminalPanel } from '../../fixtures/TerminalPanel.ts';

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: mine
      image: stefanprodan/podinfo:6.14.0
`;

test("the learner's files survive a restart, a reset and the reference files, and are downloaded", async ({
  page: first,
  openBrowser,
}) => {
  await first.goto('/?lang=en&lesson=write-pod');
  await expect(new TaskStrip(first).part('example')).toContainText('kind: Pod');
  await new EditorPanel(first).paste(POD);
  await expect(first.getByText('not applied yet')).toBeVisible();
  await new EditorPanel(first).apply.click();
  await new TaskStrip(first).expectPhase('done');

  const page = await openBrowser('restarted');
  const [task, editor] = [new TaskStrip(page), new EditorPanel(page)];
  // The lesson in between, which writes the Deployment, is skipped.
  await page.goto('/?lang=en&lesson=write-service');
  await task.part('start-failure').getByRole('button', { name: 'Use the reference files' }).click();
  await expect(editor.region).toContainText('Deployment');
  await task.press('undo-reset');
  await expect(editor.region).toContainText('mine');

  await editor.paste(POD.replace('mine', 'ruined'));
  await task.choose('rebuild');
  await task.region.getByRole('button', { name: 'Keep mine' }).click();
  await task.press('hint');
  await page.reload();
  await expect(task.part('hint-text')).toBeVisible();
  await expect(task.part('start-failure')).toHaveCount(0);

  await task.press('menu');
  const [download] = await Promise.all([page.waitForEvent('download'), task.press('download')]);
  const zip = unzipSync(readFileSync(await download.path()));
  expect(strFromU8(zip['shop/web.yaml']!)).toBe(POD);
  expect(strFromU8(zip['README.md']!)).toContain('kubectl apply -f shop/');

  await task.choose('help');
  await task.press('reset-solve');
  await task.expectPhase('done');
});

test('on a low screen, the diagram gets its room back after a rollout, and a problem is whole', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  await page.goto('/?lang=en&lesson=write-autoscaler');
  const task = new TaskStrip(page);
  await task.solve();
  await task.expectPhase('done');
  const zoom = () =>
    page
      .locator('.dg-content')
      .evaluate((drawing) => drawing.getBoundingClientRect().width / drawing.clientWidth);
  await expect.poll(zoom).toBeGreaterThan(0.78);

  await page.goto('/?lang=en&lesson=write-blog');
  await task.expectPhase('open');
  const example = page.getByRole('region', { name: 'For reference' });
  await task.press('open-earlier');
  await example.getByRole('radio', { name: 'shop/ingress.yaml' }).click();
  await expect(example.getByText('shop.example.com')).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(task.part('open-earlier')).toBeFocused();
  for (let index = 0; index < 4; index++) {
    if (index > 0) await task.press('continue');
    await task.solve();
    await task.expectPhase('done');
  }
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await new TerminalPanel(page).enter('kubectl set env deployment/blog WORDPRESS_DB_USER=nobody');
  const problem = page.locator('.lesson-picture .problem.framed').filter({ visible: true });
  await expect(problem).toContainText('WORDPRESS_DB_USER');
  // The diagram's zoom leaves a rounding error.
  await expect(problem).toBeInViewport({ ratio: 0.999 });
});

test('on a phone, the editor has the example, the image and the draft, and the result is whole', async ({
  page,
}) => {
  const [task, editor] = [new TaskStrip(page), new EditorPanel(page)];
  const suggestions = page.locator('.suggest-widget.visible');
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/?lang=en&lesson=write-pod');
  await task.expectPhase('open');
  await page.getByRole('tab', { name: 'Editor' }).click();
  const example = page.getByRole('region', { name: 'For reference' });
  await expect(example.locator('pre')).toBeInViewport({ ratio: 1 });
  await editor.paste(POD.replace(/prodan.*\n/, ''));
  await page.locator('.monaco-editor').first().waitFor();
  await page.keyboard.type('p');
  await expect(suggestions.locator('.focused')).toContainText('podinfo:6.14.0');
  await page.keyboard.type('rodan/podinfo:6.14.0');
  await expect(suggestions).toBeHidden();
  await expect(editor.region).toContainText('Apply would create Pod web');
  await editor.apply.click();
  await task.expectPhase('done');
  await expect(page.getByRole('tab', { name: 'Browser' })).toHaveAttribute('aria-selected', 'true');
  const result = task.region.locator('.task-goal');
  await expect(result).toBeInViewport({ ratio: 1 });
  expect(await result.evaluate((p) => p.scrollWidth - p.clientWidth)).toBe(0);
  await task.press('continue');
  await task.expectPhase('open');
});
