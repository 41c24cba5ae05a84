import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const DEPLOY = '/?lang=en&experiment=deploy';
/** The first run waits for the worker's downloads, and the goal for ten runs. */
const COMPUTED = { timeout: 45_000 };

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const sleep = (page: Page, name: string) =>
  page.getByRole('radiogroup', { name: 'sleep.seconds' }).getByRole('radio', { name, exact: true });
const drawn = (page: Page) =>
  expect(page.locator('.experiment')).toHaveAttribute('aria-busy', 'false', COMPUTED);

// A service worker would serve the downloads that these tests hold back.
test.use({ serviceWorkers: 'block' });

test('the question comes before the engine, and one key shows before and after', async ({
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const question = page.getByRole('heading', { name: 'Why do requests fail during a deploy?' });
  await page.route(/assets\/(shared|runWorker)/, async (route) => {
    await question.waitFor();
    await route.continue();
  });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.setViewportSize({ width: 1280, height: 593 });
  await page.goto(DEPLOY, { waitUntil: 'commit' });
  await drawn(page);
  const [before, after] = [byId(page, 'run/before/outcome'), byId(page, 'run/after/outcome')];
  await expect(before).toHaveAttribute('data-tone', 'bad');
  await expect(after).toHaveCount(0);
  const failed = (await before.textContent())!;
  expect(page.workers()).toHaveLength(1);
  expect(requested.filter((url) => /monaco/i.test(url))).toEqual([]);

  await sleep(page, '0').press('ArrowLeft');
  await expect(sleep(page, '5')).toBeFocused();
  await expect(page.locator('.experiment-goal')).toContainText(/Goal met.*5 of 5 runs/, COMPUTED);
  await expect(after).toHaveAttribute('data-tone', 'good');
  await expect(byId(page, 'run/announcement')).toContainText(`Before, ${failed}. After,`);
  await expect(page).toHaveURL(/values=sleep:5$/);
  for (const part of ['.experiment-goal', '.experiment-real', '.time-picture'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.time-picture')).toContainText('terminating, preStop hook runs');
  expect((await (await axeFor(page, '.experiment-page')).analyze()).violations).toEqual([]);

  await byId(page, 'experiment/table').click();
  await expect(page.getByRole('table')).toHaveCount(2);
  await byId(page, 'experiment/action').click();
  await expect(page.locator('.time-runs[data-playing]')).toBeVisible();
  await byId(page, 'experiment/whole-file').click();
  await expect(page.getByText('kind: Service')).toBeVisible();
  await chooseEntry(page, 'present/screen');
  await expect(page.locator('.experiment[data-form=slide]')).toContainText('Goal met');
  await byId(page, 'button/leave').click();
  await byId(page, 'experiment/reset').click();
  await expect(after).toHaveCount(0);
  await expect(page).toHaveURL(/experiment=deploy$/);
});

test("Continue takes the files and the cluster along, and keeps the user's work", async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en');
  await dropFiles(editor.region, [
    ['own.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mine }\n'],
  ]);
  await expect(editor.region).toContainText('name: mine');
  await editor.apply.click();
  await expect(editor.answers).toContainText('created');
  await page.evaluate(() => window.kubarium.keep());
  const kubectl = (line: string) =>
    page.evaluate(async (typed) => (await window.kubarium.kubectl(typed)).stdout, line);

  await page.goto(`${DEPLOY}&values=sleep:5`);
  await drawn(page);
  await byId(page, 'experiment/continue').click();
  await expect(page.getByText('the experiment’s files and cluster')).toBeVisible(COMPUTED);
  await expect(byId(page, 'time/outcome')).toHaveAttribute('data-tone', 'good', COMPUTED);
  await expect(editor.region).toContainText('web.yaml');
  expect(await kubectl('kubectl get deploy web -o yaml')).toContain('seconds: 5');

  await page.goBack();
  await expect(sleep(page, '5')).toBeChecked(COMPUTED);
  await byId(page, 'button/my-cluster').click();
  await expect(editor.region).toContainText('mine', COMPUTED);
  const own = await kubectl('kubectl get deploy,configmap -o name');
  expect(own).toContain('configmap/mine');
  expect(own).not.toContain('web');
});

test('a phone keeps a control in view, and a wrong link leads to the list @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=ko&experiment=deploy');
  await sleep(page, '5').check();
  await expect(byId(page, 'run/after/outcome')).toBeInViewport(COMPUTED);
  await expect(sleep(page, '5')).toBeInViewport();
  await expect(page.getByRole('radiogroup')).toHaveCount(1);
  await byId(page, 'experiment/more').click();
  await expect(page.getByRole('radiogroup')).toHaveCount(3);

  await page.goto('/?lang=en&experiment=no-such-question');
  await expect(page.getByRole('alert')).toContainText('no-such-question');
  await expect(page.getByRole('link', { name: 'See all experiments' })).toHaveAttribute(
    'href',
    /panel=lessons/,
  );
});
