import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const START = '/?lang=en&seed=1&scenario=lesson&paused=1&details=0&view=application';
const RESTARTED = '#template=liveness&wait=90s';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const hashOf = (page: Page) => page.evaluate(() => window.kubarium.hash());
const advance = (page: Page, time: string) =>
  page.evaluate((t) => window.kubarium.advance(t), time);

test.describe('after a failed download', () => {
  // A service worker would serve the download that this test blocks.
  test.use({ serviceWorkers: 'block', expectedErrors: /could not be loaded|pictureReaders-/ });

  test('a restart count leads to the picture, its lines in the editor, a table and a lane @release', async ({
    page,
    editor,
  }) => {
    await page.goto(`${START}${RESTARTED}&select=Pod/default/liveness-exec`);
    const count = page.locator('.inspector').getByRole('button', { name: '1 restart' }).first();
    await expect(count).toBeVisible();
    const picture = page.getByRole('region', { name: 'Pods over time' });
    await expect(picture).toBeHidden();
    await expect(page.locator('.link-note.running')).toBeHidden();
    const hash = await hashOf(page);
    // The worker fetches its recorder only now. It reports a failure, keeps responding and tries again.
    const readers = /assets\/pictureReaders-/;
    await page.route(readers, (route) => route.abort());
    await count.click();
    const fault = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
    await expect(fault).toBeVisible();
    expect(await hashOf(page)).toBe(hash);
    await page.unroute(readers);
    await expect(fault).toHaveCount(0);
    await expect(byId(page, 'time/outcome')).toContainText('1 restart');
    await expect(byId(page, 'caption')).toContainText('liveness probe');
    await expect(editor.region.locator('.note-mark').first()).toBeVisible();

    await picture.getByRole('button', { name: 'Read as a table' }).click();
    await expect(picture.getByRole('table')).toContainText('failureThreshold: 3');
    await expect(page).toHaveURL(/show=time.*table=1/);
    await page.goBack();
    await expect(editor.region.locator('.note-mark')).toHaveCount(0);
    await byId(page, 'over-time/memory').click();
    await expect(picture.locator('[data-row=memory]')).toBeVisible();
    expect(await hashOf(page)).toBe(hash);
  });
});

test('in an embed on a phone, two buttons show the requests that a rollout loses @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const steps =
    '#do=kubectl+create+deployment+web+--image=nginx+--replicas=3&do=kubectl+expose+deployment+web+--port=80&wait=30s';
  await page.goto(`${START}&embed=application&show=time${steps}`);
  await expect(byId(page, 'time/outcome')).toHaveAttribute('data-tone', 'good');
  await page.getByRole('button', { name: 'Send requests' }).click();
  await expect(page.getByRole('button', { name: 'Send requests' })).toBeHidden();
  await page.getByRole('button', { name: 'Deploy again' }).click();
  await expect(page.getByRole('button', { name: 'Deploy again' })).toBeEnabled();
  await advance(page, '15s');
  await expect(byId(page, 'time/outcome')).toHaveText(/^[1-9]\d* of [\d,]+ .*failed/);
  await byId(page, 'time/subject').click();
  await byId(page, 'time/subject/Node/worker-2').click();
  await expect(byId(page, 'time/subject')).toHaveText('worker-2');
});

test('a task that hides causes shows the picture only once they are revealed @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&lesson=out-of-memory');
  await expect(byId(page, 'Deployment/default/cache')).toBeVisible();
  await byId(page, 'button/more-controls').click();
  await expect(page.getByRole('tab', { name: 'Over time' })).toBeHidden();
  await expect(byId(page, 'region/time')).toBeHidden();
  await new TaskStrip(page).choose('causes');
  await expect(byId(page, 'time/outcome')).toBeVisible();
});

const LECTURE = `
id: restarts
title: Restarts
chapters:
  - title: Probes
    steps:
      - id: restarted
        kind: tour
        text: The probe fails.
        do: [{ apply: liveness }, { wait: 160s }]
        show: time
        subject: Pod/default/liveness-exec
`;

test('a slide and its handout have the complete picture @release', async ({ page }) => {
  await page.goto(`/?lang=en#lecture=1.${deflateRawSync(LECTURE).toString('base64url')}`);
  await expect(byId(page, 'time/outcome')).toContainText('2 restarts');
  await page.keyboard.press('p');
  await expect(byId(page, 'handout/print')).toBeEnabled();
  await expect(byId(page, 'handout').locator('.over-time-outcome')).toContainText('2 restarts');
  await expect(byId(page, 'handout').locator('[data-row=liveness]').first()).toBeVisible();
});
