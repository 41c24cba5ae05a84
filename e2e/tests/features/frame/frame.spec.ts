import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { PANELS } from '../../../../src/app/base/stores/panels.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { chooseEntry, openPlace, startNewCluster } from '../../fixtures/places.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const widthOf = (part: Locator) => async () => Math.round((await part.boundingBox())?.width ?? 0);

async function placeOfViews(page: Page): Promise<number> {
  const first = tab(page, 'Cluster');
  await first.evaluate(() => document.fonts.ready.then(() => undefined));
  return Math.round((await first.boundingBox())!.x);
}

test.use({ viewport: { width: 1366, height: 768 } });

test('the room follows the job', async ({ page, editor, terminal, cluster }) => {
  const strip = new TaskStrip(page);
  const rows = terminal.region.locator('.xterm-rows > div');
  const expectLargeTerminal = async (): Promise<void> => {
    await expect.poll(() => rows.count()).toBeGreaterThanOrEqual(24);
    await terminal.enter('clear', `echo ${'x'.repeat(100)}`);
    await expect(rows.filter({ hasText: /^x{100}/ })).toHaveCount(1);
  };
  await page.goto('/?lang=en&details=0&pace=10#template=shop&wait=30s');
  await expect.poll(widthOf(editor.region)).toBe(400);
  const views = await placeOfViews(page);
  await tab(page, 'Application').click();
  await expect(tab(page, 'Who may talk')).toBeVisible();
  expect(await placeOfViews(page)).toBe(views);
  await editor.paste(`# ${'x'.repeat(90)}`);
  await expect(editor.region).toContainText('xxx');
  expect(await widthOf(editor.region)()).toBe(400);
  await tab(page, 'Cluster').click();
  await expect.poll(widthOf(editor.region)).toBe(400);
  await expect(byId(page, 'switch/details')).toBeInViewport({ ratio: 1 });
  await cluster.node('worker-1').getByRole('button').first().click();
  await expect.poll(widthOf(editor.region)).toBe(400);
  await page
    .getByRole('region', { name: 'Inspector' })
    .getByRole('button', { name: 'Close' })
    .click();
  await page.setViewportSize({ width: 1024, height: 768 });
  await expect.poll(widthOf(editor.region)).toBe(300);
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect.poll(widthOf(editor.region)).toBe(400);

  await tab(page, 'Terminal').click();
  await terminal.enter('ssh worker-1');
  await expect(editor.region).toHaveCount(0);
  await expect(terminal.line).toBeFocused();
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await expect(editor.apply).toBeInViewport({ ratio: 1 });
  await tab(page, 'History').click();
  await tab(page, 'Terminal').click();
  await expect(terminal.line).toBeVisible();
  await expect(editor.apply).toBeVisible();
  await page.getByRole('separator', { name: 'Width of the editor' }).press('Home');
  await expect.poll(widthOf(editor.region)).toBe(0);
  await page.getByRole('button', { name: 'Enlarge the terminal' }).click();
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await expect(editor.apply).toBeInViewport({ ratio: 1 });

  const column = page.locator('#column');
  await page.getByRole('button', { name: 'Enlarge the terminal' }).click();
  await expect.poll(widthOf(column)).toBe(500);
  await expectLargeTerminal();
  await page.getByRole('separator', { name: 'Width of the map' }).press('ArrowRight');
  await expect.poll(widthOf(column)).toBe(568);
  await page.waitForFunction(() => localStorage.getItem('kubarium.panels')?.includes('column'));
  await page.setViewportSize({ width: 1024, height: 768 });
  await expect(cluster.region).toHaveCount(0);
  await expectLargeTerminal();

  await page.evaluate(() => window.kubarium.keep());
  await page.goto('/?lang=en&lesson=broken-kubelet');
  await byId(page, 'note/keep').getByRole('button', { name: 'Close' }).click();
  await strip.expectPhase('open');
  const room = await terminal.region.boundingBox();
  await terminal.enter('ssh worker-1');
  await expect(terminal.region).toContainText('root@worker-1');
  await strip.press('hint');
  await expect(strip.part('hint-text')).toBeInViewport({ ratio: 0.9 });
  await expect(terminal.line).toBeFocused();
  expect(await terminal.region.boundingBox()).toEqual(room);
  expect((await strip.region.boundingBox())!.x).toBe((await cluster.region.boundingBox())!.x);
  await page.setViewportSize({ width: 1366, height: 641 });
  await expect.poll(widthOf(strip.region)).toBe(300);
  await expect(cluster.node('worker-3')).toBeInViewport({ ratio: 0.99 });
});

test('every panel opens at its place', async ({ page, cluster }) => {
  const region = (name: string) => page.getByRole('region', { name, exact: true });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await page.goto('/?lang=en&details=0&pace=10');
  const dock = page.getByRole('tablist', { name: 'Panels' });
  await expect(dock.getByRole('tab')).toHaveText(['Terminal', 'History']);
  await tab(page, 'History').click();
  await expect(region('Timeline')).toBeVisible();
  await page.getByRole('radio', { name: 'Sequence' }).click();
  await tab(page, 'Terminal').click();
  await tab(page, 'History').click();
  await expect(region('Sequence')).toBeVisible();
  await expect
    .poll(async () => (await page.locator('.dock').boundingBox())!.height)
    .toBeCloseTo(333, -1);

  await button('Look inside').press('Enter');
  await expect(region('Control plane')).toContainText('cp-1');
  await expect(cluster.region).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(tab(page, 'Cluster')).toBeFocused();
  await tab(page, 'Application').click();
  await tab(page, 'Access').click();
  await expect(region('Access').getByRole('table')).toBeVisible();

  await chooseEntry(page, 'present/lectures');
  await expect(byId(page, 'lecture/core-concepts')).toBeVisible();
  await button('Teach').click();
  await byId(page, 'chapter/pods').click();
  for (const id of ['lessons/index', 'lessons/test', 'lessons/progress', 'lesson/bad-image'])
    await expect(byId(page, id)).toBeInViewport({ ratio: 0.99 });
  expect((await (await axeFor(page, '.app')).analyze()).violations).toEqual([]);
  await byId(page, 'lesson/bad-image').click();
  await expect(region('Terminal')).toBeVisible();
  await byId(page, 'button/lessons-page').click();
  await button('Lessons').click();
  await expect(region('Terminal')).toBeVisible();
  await byId(page, 'lesson/leave').click();
  await tab(page, 'Cluster').click();
  await expect(cluster.node('cp-3')).toBeVisible();
  await expect(region('Task')).toHaveCount(0);
  await page.evaluate(() => (Math.random = () => 0.99));
  await button('Lessons').click();
  await button('Test yourself').click();
  await button('Start a puzzle').click();
  await expect(byId(page, 'cluster-note/puzzle')).toBeVisible();
  await expect(button('Editor')).toBeVisible();
});

test('Details adds and moves no control, and the views stay in place @release', async ({
  page,
}) => {
  // The map has the room that the controls leave.
  const all = () =>
    page.locator('[data-id]:not(.map-area .panel, .map-area .panel *)').evaluateAll((parts) =>
      parts.map((e) => {
        const { x, y } = e.getBoundingClientRect();
        return `${e.getAttribute('data-id')} ${Math.round(x)},${Math.round(y)}`;
      }),
    );
  await page.goto('/?lang=en&details=0&paused=1#template=nginx');
  await byId(page, 'button/undo').waitFor();
  await page.evaluate(() => window.kubarium.shown());
  const views = await placeOfViews(page);
  const before = await all();
  await byId(page, 'switch/details').click();
  await expect(page.getByLabel('Virtual time')).toBeInViewport({ ratio: 1 });
  const after = await all();
  expect(before.join()).toMatch(/button\/apply.*tab\/terminal.*button\/undo.*caption/);
  expect(before.filter((control) => !after.includes(control))).toEqual([]);
  expect(after.filter((control) => !before.includes(control))).toEqual([]);

  await tab(page, 'Application').click();
  await expect(byId(page, 'problems/starting')).toBeVisible();
  expect(await placeOfViews(page)).toBe(views);
  await tab(page, 'Traffic').click();
  await expect(byId(page, 'button/send')).toBeVisible();
  expect(Math.abs((await placeOfViews(page)) - views)).toBeLessThanOrEqual(1);
});

test('a lesson shows its subject, and the browser only once something is exposed @release', async ({
  page,
  terminal,
}) => {
  await page.goto('/?lang=en&scenario=small&view=application#template=deployment&wait=10s');
  await expect(page.getByRole('region', { name: 'Browser outside the cluster' })).toBeVisible();
  await page.goto('/?lang=en&lesson=config-variables');
  await new TaskStrip(page).expectPhase('open');
  await terminal.enter(
    'kubectl create configmap settings --from-literal=COLOR=blue',
    'kubectl set env deployment/web --from=configmap/settings',
  );
  await expect(byId(page, 'ConfigMap/default/settings')).toBeInViewport({ ratio: 0.99 });
  await expect(byId(page, 'browser')).toBeHidden();
  await terminal.enter('kubectl expose deployment web --port=80 --type=NodePort');
  await expect(byId(page, 'browser')).toBeVisible();
});

test('a phone has one layout, starts a new cluster and reaches every panel', async ({
  page,
  cluster,
  editor,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en&details=1&paused=1');
  await expect(cluster.node('worker-3')).toBeInViewport();
  await expect(editor.apply).toBeInViewport();
  await expect(page.getByRole('tab')).toHaveText(['Cluster', 'Application', 'Traffic']);
  // The strip needs users, so `usersMap.spec.ts` looks for it.
  for (const panel of PANELS.filter((id) => id !== 'traffic')) {
    await openPlace(page, panel);
    await expect(byId(page, `region/${panel}`)).toBeInViewport();
  }
  await openPlace(page, 'cluster');
  await startNewCluster(page, 'small');
  await expect(cluster.region.locator('[data-id^="Node/"]')).toHaveCount(2);
});

test('a phone shows one pane of a lesson, also above its keyboard @release', async ({
  page,
  cluster,
  editor,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en&theme=dark&lesson=first-deployment');
  await expect(byId(page, 'lesson/hint')).toBeInViewport({ ratio: 1 });
  await expect(cluster.region).toBeHidden();
  await byId(page, 'tab/picture').click();
  await expect(cluster.node('worker-1')).toBeInViewport({ ratio: 0.99 });
  await expect(byId(page, 'lesson/hint')).toBeHidden();
  await cluster.node('worker-1').getByRole('button').first().click();
  await byId(page, 'button/close-inspector').click();
  await expect(cluster.region).toBeVisible();
  await byId(page, 'tab/editor').click();

  const leaveHeight = (height: number) =>
    page.evaluate((value) => {
      Object.defineProperty(visualViewport, 'height', { value, configurable: true });
      visualViewport!.dispatchEvent(new Event('resize'));
    }, height);
  await editor.text.focus();
  await leaveHeight(360);
  await expect(byId(page, 'button/settings')).toBeHidden();
  await expect(byId(page, 'lesson/condition').first()).toBeVisible();
  const apply = (await editor.apply.boundingBox())!;
  expect(apply.y + apply.height).toBeLessThanOrEqual(360);
  await leaveHeight(844);
  await editor.apply.click();
  await expect(cluster.region).toBeVisible();

  await byId(page, 'button/settings').click();
  await byId(page, 'tab/lessons').click();
  for (const address of ['', '/?lang=en&theme=dark&embed=lessons']) {
    if (address) await page.goto(address);
    await byId(page, 'course/chapters').click();
    await expect(byId(page, 'lessons/progress')).toBeInViewport({ ratio: 1 });
    await byId(page, 'chapter/pods').click();
    await expect(byId(page, 'course/start')).toBeInViewport();
    await expect(byId(page, 'lesson/bad-image')).toBeVisible();
    expect((await (await axeFor(page, '.lessons')).analyze()).violations).toEqual([]);
  }
});

test('with Details, a phone returns to the editor from a deleted object and from the experiments @release', async ({
  page,
  editor,
}) => {
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(
    '/?lang=en&scenario=small&pace=10#do=kubectl+run+web+--image=nginx&wait=10s&select=Pod/default/web',
  );
  await expect(byId(page, 'button/close-inspector')).toBeVisible();
  await page.evaluate(() => window.kubarium.kubectl('kubectl delete pod web'));
  await expect(inspector).toContainText('No longer there');
  await inspector.getByRole('button', { name: 'Close' }).click();
  await expect(editor.apply).toBeVisible();

  await page.goto('/?lang=en&scenario=large-500&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await expect(page.getByRole('region', { name: 'Experiments at scale' })).toBeVisible();
  await byId(page, 'button/close-panel').click();
  await expect(editor.apply).toBeVisible();
});
