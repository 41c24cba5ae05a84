import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { OWN_LESSON } from '../../../../src/tooling/testing/teacherFiles.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { stallWorker } from '../../fixtures/stallWorker.ts';
import { test } from '../../fixtures/test.ts';
import { choosePace, openPlace, openTeaching } from '../../fixtures/places.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function kubectl(page: Page, line: string): Promise<string> {
  return (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout;
}

test.use({ viewport: { width: 1280, height: 720 } });

test('the offers and Help lead into the course, whose first lesson is done by its texts', async ({
  page,
  editor,
  terminal,
}) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&pace=10&details=0');
  await editor.apply.click();
  await expect(byId(page, 'button/start-course')).toBeInViewport({ ratio: 1 });
  await byId(page, 'button/start-course').click();
  await expect(page).toHaveURL(/lecture=chapter-why&read=1/);
  await byId(page, 'course/bar').locator('[href*="lesson=first-pod"]').click();
  await strip.expectPhase('open');
  await choosePace(page, 10);
  expect(page.url()).toContain('lesson=first-pod');
  await editor.apply.click();
  await strip.expectPhase('done');
  await expect(byId(page, 'caption')).toContainText('Pods: 1 Running');
  const places = () =>
    page
      .locator('.lesson-task, .lesson-editor, .lesson-picture .map-area > .panel')
      .evaluateAll((panes) => panes.map((pane) => JSON.stringify(pane.getBoundingClientRect())));
  const first = await places();
  expect(first).toHaveLength(3);
  await expect(page.locator('.xterm, .apply-line')).toHaveCount(0);
  await expect(page.locator('[data-id^="Node/"]').last()).toBeInViewport({ ratio: 0.99 });
  for (const printed of ['start worker processes', 'deleted']) {
    await strip.press('continue');
    await strip.expectPhase('open');
    expect(await places()).toEqual(first);
    if (printed === 'deleted') {
      await page.getByRole('tab', { name: 'Terminal' }).click();
      await terminal.enter('kubectl delete pod web');
    } else await strip.press('run');
    await expect(byId(page, 'region/terminal')).toContainText(printed);
    await strip.expectPhase('done');
    expect(await places()).toEqual(first);
  }
  await expect(byId(page, 'tab/history')).toHaveCount(0);
  await byId(page, 'button/more-controls').click();
  await byId(page, 'tab/history').click();
  await expect(byId(page, 'region/timeline')).toBeVisible();
  await strip.press('leave');
  await byId(page, 'button/help').click();
  await byId(page, 'help/start-course').click();
  await expect(page).toHaveURL(/lesson=first-deployment/);
  await strip.expectPhase('open');
});

test('a task hides the causes until it is done, and the whole shop is in view @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  const remedy = page.getByRole('button', { name: 'Set targetPort to 80' });
  await page.goto('/?lang=en&lesson=first-repair&pace=10');
  await expect(byId(page, 'hidden/bar')).toBeVisible();
  await expect(byId(page, 'browser/address')).toHaveValue(/\d/);
  await expect(remedy).toHaveCount(0);
  await byId(page, 'visit/open').click();
  await strip.expectPhase('done');
  await expect(page.locator('.problem').first()).toBeVisible();
  await expect(remedy).toHaveCount(0);
  await strip.press('continue');
  await page.locator('.problem').locator(remedy).first().click();
  await expect(byId(page, 'visit/page')).toHaveText('Now open');
  await expect(
    byId(page, 'diagram')
      .getByRole('treeitem', { name: /ConfigMap/ })
      .last(),
    // The diagram's zoom leaves a rounding error.
  ).toBeInViewport({ ratio: 0.999 });
});

test(
  'lessons lead to the next lesson and the next chapter in Korean at Story pace by their own buttons @release',
  { tag: '@background' },
  async ({ page }) => {
    test.slow();
    const strip = new TaskStrip(page);
    const play = async (id: string): Promise<void> => {
      await strip.play(id, async () => {
        await expect(byId(page, 'button/pace')).toContainText('스토리');
        // In the page, because the button is gone as soon as the task is done.
        await page.evaluate(() =>
          document.querySelector<HTMLElement>('[data-id="lesson/forward"]')?.click(),
        );
      });
      await expect(strip.region).toContainText('수업 완료');
      await strip.press('next');
    };
    await page.goto('/?lang=ko&lesson=build-image&pace=story');
    await play('build-image');
    await expect(page).toHaveURL(/lesson=bad-image/);
    // The URL changes first, and the end of the move would close a menu.
    await page.evaluate(() => window.kubarium.shown());
    await choosePace(page, 'story');
    await play('bad-image');
    await expect(page).toHaveURL(/chapter=controllers/);
    await expect(byId(page, 'course/start')).toBeVisible();
  },
);

test('a lesson has its own cluster, survives a reload and a deletion, and compares a prediction', async ({
  page,
  editor,
}) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&pace=10&view=traffic');
  await kubectl(page, 'create configmap mine');
  await openPlace(page, 'lessons');
  await byId(page, 'chapter/scheduling').click();
  await strip.press('scheduler');
  await strip.region.getByRole('button', { name: 'Failed' }).click();
  expect(await kubectl(page, 'get configmaps')).not.toContain('mine');
  await editor.apply.click();
  await expect(strip.part('result')).toContainText(/Result: Pending.*You predicted: Failed/);
  expect(await page.evaluate(() => Object.values(localStorage).join())).toContain(
    '"lesson/scheduler.pending":{"chosen":"Failed","result":"Pending"}',
  );
  await strip.press('continue');
  await expect(byId(page, 'region/terminal')).toBeVisible();
  await kubectl(page, 'delete pod picky');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await expect(byId(page, 'task/scheduler.pending')).toHaveClass('done');
  await strip.choose('rebuild');
  await expect(strip.part('undo-reset')).toBeVisible();
  expect(await kubectl(page, 'get pod picky')).toContain('Pending');
  await strip.press('undo-reset');
  await expect(strip.region).toContainText('The Pod picky was deleted');
  await strip.solve();
  await strip.press('reset-solve');
  await strip.expectPhase('done');
  await strip.press('menu');
  await strip.press('restart');
  await expect(byId(page, 'task/scheduler.pending')).toHaveAttribute('aria-current', 'true');
  expect((await new AxeBuilder({ page }).include('.task-pane').analyze()).violations).toEqual([]);
  await strip.press('leave');
  await expect.poll(() => kubectl(page, 'get configmaps')).toContain('mine');
  expect(page.url()).not.toContain('lesson');
  await expect(byId(page, 'region/traffic-view')).toBeVisible();
  await expect(byId(page, 'region/terminal')).toHaveCount(0);
});

test('an exam ends with its time, and is exported with the progress of the first release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  await page.addInitScript(() =>
    localStorage.setItem('lessons', '["proxy.service","proxy.ipvs","proxy.nftables"]'),
  );
  // This exam begins with the task on storage.
  await page.goto('/?lang=en&exam=104');
  await strip.expectPhase('open');
  await strip.press('menu');
  await expect(strip.part('rebuild')).toBeVisible();
  await expect(strip.part('hint').or(strip.part('help'))).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(byId(page, 'button/my-cluster')).toHaveCount(0);
  const volume = await kubectl(page, 'get pv -o name');
  await kubectl(
    page,
    `patch ${volume.trim()} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`,
  );
  await kubectl(page, 'delete pod/app pvc/data --force --wait=false');
  await strip.expectPhase('done');
  // A reload between two tasks keeps the exam.
  await stallWorker(page);
  await strip.press('continue');
  await strip.expectPhase('preparing');
  await page.reload();
  await strip.expectPhase('done');
  await strip.press('continue');
  await strip.expectPhase('open');
  await page.evaluate(() => {
    const later = Date.now() + 30 * 60_000;
    Date.now = () => later;
  });
  const result = byId(page, 'exam/result');
  await expect(result).toContainText('1 of 10 solved');
  await expect(result.getByRole('link')).toHaveCount(10);

  await byId(page, 'lessons/progress').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    byId(page, 'progress/export').click(),
  ]);
  await byId(page, 'progress/clear').click();
  await expect(byId(page, 'notice/copy')).toContainText('The progress was cleared.');
  await expect(byId(page, 'progress/chapter/proxy')).toContainText('0 of');
  const buffer = readFileSync(await download.path());
  await byId(page, 'progress/import').setInputFiles({
    name: 'a.json',
    mimeType: 'application/json',
    buffer,
  });
  await byId(page, 'progress/add').click();
  await expect(byId(page, 'notice/copy')).toContainText('are not in a progress file');
  await expect(byId(page, 'progress/chapter/proxy')).toContainText('1 of');
  await expect(result).toContainText('1 of 10 solved');
});

test('an unmet condition names what it found, and a command of the solution runs by keyboard @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&lesson=bad-image&pace=10');
  await expect(strip.part('condition')).toHaveText([/2 ready Pods(?!.*now:)/]);
  await kubectl(page, 'set image deployment/web nginx=nginx:1.28');
  await expect(strip.part('condition').last()).toContainText('The image is nginx:1.28');
  await expect(strip.part('condition').first()).toHaveAttribute('data-state', 'met');
  for (let i = 0; i < 3; i++) await strip.press('hint');
  expect((await new AxeBuilder({ page }).include('.task-pane').analyze()).violations).toEqual([]);
  await strip.part('solution').locator(strip.part('run')).press('Enter');
  await expect(byId(page, 'region/terminal')).toContainText('image updated');
  await strip.expectPhase('done');
});

test('hints come one by one, and the Access panel follows the fix @release', async ({ page }) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&lesson=who-may');
  await strip.press('hint');
  await expect(strip.part('hint-text')).toHaveCount(1);
  await byId(page, 'access/verb').selectOption('delete');
  const intern = page.getByRole('row', { name: /intern/ });
  await expect(intern).toContainText(/ClusterRoleBinding migration.*ClusterRole edit.*delete/);
  expect((await new AxeBuilder({ page }).include('.access').analyze()).violations).toEqual([]);
  await kubectl(page, 'delete clusterrolebinding migration');
  await strip.expectPhase('done');
  await expect(page.getByRole('row', { name: /operator/ })).toBeVisible();
  await expect(intern).toHaveCount(0);
});

test("a lesson's end hands in the progress, and a student's two files are one row", async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  await page.route('**/own.yaml', (route) => route.fulfill({ body: OWN_LESSON }));
  await page.goto('/?lang=en&course=own.yaml&pace=10');
  await strip.expectPhase('open');
  await expect(strip.part('hand-in')).toHaveCount(0);
  await kubectl(page, 'create configmap a');
  const files = [];
  for (const name of ['a.json', 'a (1).json']) {
    await strip.press('hand-in');
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill('민수');
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      page.keyboard.press('Enter'),
    ]);
    files.push({ name, mimeType: 'application/json', buffer: readFileSync(await saved.path()) });
  }
  await strip.press('next');
  await openTeaching(page, 'class');
  await byId(page, 'class/add').setInputFiles(files);
  await expect(byId(page, 'class/table').getByRole('rowheader')).toHaveText([/^민수\s*1\/1$/]);
  const [csv] = await Promise.all([page.waitForEvent('download'), byId(page, 'class/csv').click()]);
  expect(readFileSync(await csv.path(), 'utf8')).toContain(
    'open,<b>Mine</b> / 1. Create the ConfigMap.\r\n',
  );
});

test('thirty dropped progress files become a table and a CSV file @release', async ({ page }) => {
  await page.goto('/?lang=en&scenario=small&paused=1');
  await byId(page, 'button/apply').waitFor();
  const names = Array.from({ length: 30 }, (_, i) => (i === 0 ? '=1+1' : `학생 ${i}`));
  const texts = names.map((name, i) => {
    const done = ['week/pods.run', ...(i < 10 ? ['week/pods.expose'] : [])];
    return JSON.stringify({ format: 'kubarium-progress-1', name, done, helped: done.slice(1) });
  });
  const dataTransfer = await page.evaluateHandle((all) => {
    const data = new DataTransfer();
    for (const text of [...all, '{"format": "kubarium-progress-1", "done": 3}'])
      data.items.add(new File([text], 'kubarium-progress.json'));
    return data;
  }, texts);
  await page.locator('body').dispatchEvent('drop', { dataTransfer });
  await expect(byId(page, 'class/table').locator('tbody tr')).toHaveCount(30);
  await expect(page.getByRole('alert')).toContainText('kubarium-progress.json, line 1');
  await expect(page.getByRole('region', { name: 'Where the class is stuck' })).toContainText(
    /pods · task 2\s*expose\s*20 stopped here\s*10 needed the solution/,
  );
  const audit = await new AxeBuilder({ page }).include('.class-page').analyze();
  expect(audit.violations).toEqual([]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    byId(page, 'class/csv').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8').split('\r\n', 2)).toEqual([
    '\uFEFFName,File,done,with help,open,week / pods / 1. run,week / pods / 2. expose',
    "'=1+1,kubarium-progress.json,1,1,0,done,with help",
  ]);

  const again = { name: 'kubarium-progress.json', mimeType: 'application/json' };
  await byId(page, 'class/add').setInputFiles({ ...again, buffer: Buffer.from(texts[1]!) });
  await expect(byId(page, 'class/replaced')).toContainText('has replaced the row for 학생 1');
  await page.getByRole('button', { name: 'Keep both' }).click();
  await expect(byId(page, 'class/table').locator('tbody tr')).toHaveCount(31);
});
