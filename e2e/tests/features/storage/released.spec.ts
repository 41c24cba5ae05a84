import { readFileSync } from 'node:fs';
import { deflateRawSync, gunzipSync, inflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import '../../fixtures/kubarium.ts';
import { loadStorage } from '../../fixtures/loadStorage.ts';
import { SavedWork } from '../../fixtures/SavedWork.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/diskTest.ts';

const sample = (name: string) =>
  readFileSync(new URL(`../../../recordings/released/${name}`, import.meta.url));

async function expectWorkOfRelease(page: Page): Promise<void> {
  await page.evaluate(() => window.kubarium.ready);
  const { stdout } = await page.evaluate(() => window.kubarium.kubectl('get pods -o wide'));
  expect(stdout.match(/^web-.* Running .* small /gm)).toHaveLength(2);
  await expect(page.locator('[data-id="Node/big"]').first()).toContainText('gpu');
  for (const name of ['note.yaml', 'team.yaml'])
    await expect(page.getByRole('button', { name, exact: true })).toBeAttached();
}

test('a link from 1.1.0 opens with its nodes and files', async ({ page }) => {
  await page.goto(`/?lang=en#run=${sample('1.1.0.kubarium').toString()}`);
  await expectWorkOfRelease(page);
});

test('a link from 1.1.0 selects the corresponding Pod when names have changed', async ({
  page,
}) => {
  const code = Buffer.from(sample('1.1.0-shop.kubarium').toString().slice(2), 'base64url');
  const run = JSON.parse(inflateRawSync(code).toString()) as { commands: object[] };
  // One more object changes all generated names.
  const body = { metadata: { name: 'extra' } };
  const command = { do: 'request', method: 'POST', path: '/api/v1/namespaces', body };
  run.commands.unshift({ ...run.commands[0], command });
  await page.goto(`/?lang=en#run=1.${deflateRawSync(JSON.stringify(run)).toString('base64url')}`);
  await expect(
    page.getByText(/were replayed.* web-79dcbcbf-g974j is now web-79dcbcbf-/),
  ).toBeVisible();
  await expect(page.locator('[data-id="note/changed"]')).toContainText('containers now start');
  const { stdout } = await page.evaluate(() =>
    window.kubarium.kubectl('get pods -l role=kept -o jsonpath={.items[0].metadata.name}'),
  );
  expect(stdout).toMatch(/^web-57cb57466d-(?!49m8x)/);
  await expect(page).toHaveURL(new RegExp(`#Pod/default/${stdout}$`));
});

test.describe('work that 1.1.0 saved in the browser', () => {
  test.use({
    storageState: async ({ baseURL }, provide) => {
      const stored = JSON.parse(gunzipSync(sample('1.1.0.storage.gz')).toString()) as {
        localStorage: { name: string; value: string }[];
      };
      await provide({ cookies: [], origins: [{ ...stored, origin: new URL(baseURL!).origin }] });
    },
  });

  test('opens with its nodes and files', async ({ page }) => {
    await page.goto('/?lang=en');
    await expectWorkOfRelease(page);
  });
});

async function open(page: Page, query = '&scenario=small&paused=1'): Promise<void> {
  await page.goto(`/?lang=en${query}`);
  await page.evaluate(() => window.kubarium.ready);
}

async function expectOutput(page: Page, line: string, output: RegExp): Promise<void> {
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.getByRole('checkbox', { name: 'Plain text' }).check();
  await page.getByRole('textbox', { name: 'Command line' }).fill(line);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log')).toContainText(output);
}

/** One file is in a folder, one has CRLF, and one is binary. */
const expectFiles = (page: Page) =>
  expectOutput(
    page,
    'head -1 과제/app.yaml; head -1 service.yaml | wc -c; base64 logo.bin',
    /# 배포\s+16\s+\/u0AEQ==/,
  );

async function expectSlides(page: Page): Promise<void> {
  for (const slide of [1, 2, 3, 4]) {
    if (slide > 1) await page.keyboard.press('PageDown');
    await expect(page.locator(`[data-step="slide-${slide}.1"][aria-busy="false"]`)).toBeVisible();
    await expect(page.locator('.slide-error')).toHaveCount(0);
  }
}

for (const name of ['78eea300.kubarium', '78eea300.files.zip']) {
  test(`${name} opens with its files`, async ({ page }) => {
    await open(page);
    await dropFiles(page.locator('body'), [[name, [...sample(name)]]]);
    await expect(
      page.getByText(/4 files|identical to the original|were replayed/).first(),
    ).toBeVisible();
    await expectFiles(page);
  });
}

test('a lecture file that 78eea300 recorded plays', async ({ page }) => {
  await open(page);
  await dropFiles(page.locator('body'), [
    ['week.yaml', sample('78eea300.lecture.yaml').toString()],
  ]);
  await expectSlides(page);
});

for (const [release, ...names] of [
  ['e13d8b0b', 'blog', 'Sample A', '김하늘'],
  ['b1485f92', 'blog', 'Talk C', 'Sample C', '박서준'],
  ['c333c5a7', 'db', 'Talk E', 'Sample E', '학생 E'],
  ['1.2.1', 'shop'],
  ['1.3.0', 'shop', 'My lecture', 'Cloud computing', '학생 F'],
]) {
  test(`all that ${release} saved in the browser is listed by name`, async ({ page }) => {
    await loadStorage(page, sample(`${release}.storage.json.gz`));
    await open(page);
    const saved = new SavedWork(page);
    await saved.show();
    await expect(saved.entries).toContainText(names);
    await saved.follow(
      saved.entries.filter({ hasText: names[0]! }).getByText('Open', { exact: true }),
    );
    await expectOutput(page, 'kubectl get pods', new RegExp(`${names[0]}-\\S+ +1/1 +Running`));
  });
}

test('all that 78eea300 saved moves to another browser in a dropped backup', async ({
  page,
  openBrowser,
}) => {
  test.slow();
  await loadStorage(page, sample('78eea300.storage.json.gz'));
  await open(page, '&paused=1');
  const here = new SavedWork(page);
  await here.show();
  const backup = readFileSync(await here.downloadBackup());
  expect(await page.evaluate(() => localStorage.getItem('kubarium.recording.1'))).toBeNull();

  const other = await openBrowser('emptied');
  await open(other);
  await dropFiles(other.locator('body'), [['backup.gz', [...backup]]]);
  const there = new SavedWork(other);
  await expect(there.entries).toContainText(['Week 3', '숙제 1', '3주차: rollouts']);
  await there.follow(there.dialog.getByRole('button', { name: 'Open Week 3' }));
  await expectFiles(other);
  await expectOutput(
    other,
    'kubectl get pod web-74d9c7779b-244ch -o wide; kubectl config get-contexts -o name; cat /opt/lab/answer',
    /Running .* extra [^]*learner\s+kept/,
  );
  await there.show();
  await there.dialog.getByRole('button', { name: 'Open 3주차: rollouts' }).click();
  await expectSlides(other);
});

test.describe('the work of 1.2.0', () => {
  const link = (kind: string): string => `/${String(sample(`1.2.0.${kind}.link.txt`)).trim()}`;
  const question = 'Why does the shop restart?';
  const expectCluster = (page: Page) =>
    expectOutput(page, 'image ls; kubectl get deploy web', /shop\/web:v2 +exit=3[^]*web +2\/2 +1 /);

  test('opens from its links', async ({ page }) => {
    await page.goto(`/?lang=en&details=1#run=${String(sample('1.2.0.kubarium'))}`);
    await expect(page.getByText(/identical to the original|were replayed/).first()).toBeVisible();
    await expectCluster(page);
    await page.goto(link('experiment'));
    await expect(page.getByRole('heading', { name: question })).toBeVisible();
    await page.goto('about:blank');
    await page.goto(link('lecture'));
    for (const [step, text] of [
      ['2.1', /\+[\s-]+image: shop\/web:v2/],
      ['1.1', /web\s+2\/2/],
      ['3.1', 'Week 4'],
      ['4.1', 'Which version responds?'],
      ['4.2', 'Answer'],
      ['5.1', /\d restarts/],
    ] as const) {
      if (step !== '2.1') await page.keyboard.press('PageDown');
      await expect(page.locator(`[data-step="slide-${step}"][aria-busy="false"]`)).toContainText(
        text,
      );
    }
  });

  test('opens from the browser storage, with its recording', async ({ page }) => {
    await loadStorage(page, sample('1.2.0.storage.json.gz'));
    await open(page, '');
    await expect(page.locator('[data-id="recording/slide"]')).toHaveCount(5);
    await page.getByRole('button', { name: /^Edit slide 1/ }).click();
    await expect(page.getByRole('textbox', { name: 'Speaker notes' })).toHaveValue(
      '왜 멈췄을까요?',
    );
    const { stdout } = await page.evaluate(() => window.kubarium.kubectl('image ls'));
    expect(stdout).toMatch(/shop\/web:v2 +exit=3/);
  });

  test('opens from its backup', async ({ page }) => {
    await open(page);
    await dropFiles(page.locator('body'), [['backup.gz', [...sample('1.2.0.backup.gz')]]]);
    const saved = new SavedWork(page);
    await expect(saved.entries).toContainText([question]);
    await expect(saved.section(/^Lectures/)).toHaveCount(1);
    await saved.follow(
      saved
        .section(/^Clusters/)
        .filter({ hasText: 'web' })
        .getByText('Open', { exact: true }),
    );
    await expectCluster(page);
  });
});

test.describe('the course of 1.3.0 @release', () => {
  const summary = (page: Page) => page.locator('[data-id="course/summary"]');

  test('opens from its link at its chapter', async ({ page }) => {
    await page.goto(`/${String(sample('1.3.0.course.link.txt')).trim()}`);
    await expect(page.locator('[data-id="course/question"]')).toHaveText(
      'Where does the shop run?',
    );
    await page.locator('[data-id="course/start"]').click();
    await expect(page.getByText('Every Pod runs on a node.')).toBeVisible();
  });

  test('is still the current one in the browser storage, with its progress', async ({ page }) => {
    await loadStorage(page, sample('1.3.0.storage.json.gz'));
    await page.goto('/?lang=en&panel=lessons');
    await expect(summary(page)).toContainText('1 of 3');
  });

  test('continues an unfinished lesson with its cluster', async ({ page }) => {
    await loadStorage(page, sample('1.3.0-unfinished.storage.json.gz'));
    await page.goto('/?lang=en&panel=lessons');
    await page.locator('[data-id="course/start"]').click();
    await new TaskStrip(page).expectPhase('open');
    const { stdout } = await page.evaluate(() => window.kubarium.kubectl('get configmaps'));
    expect(stdout).toContain('halfway');
  });

  test('opens from its backup, with its progress and a cluster', async ({ page }) => {
    await open(page);
    await dropFiles(page.locator('body'), [['backup.gz', [...sample('1.3.0.backup.gz')]]]);
    const saved = new SavedWork(page);
    await saved.follow(
      saved
        .section(/^Clusters/)
        .filter({ hasText: 'shop' })
        .getByText('Open', { exact: true }),
    );
    await expectOutput(page, 'cat copy.txt; kubectl get deploy shop', /안녕[^]*shop +1\/1/);
    await page.goto('/?lang=en&panel=lessons&section=own:cloud-101');
    await expect(summary(page)).toContainText('1 of 3');
  });
});

test.describe('the shop of 1.4.0 @release', () => {
  test('continues from the browser storage with unapplied text', async ({ page, editor }) => {
    await loadStorage(page, sample('1.4.0.storage.json.gz'));
    await open(page, '');
    await expect(new TaskStrip(page).part('hint-text')).toBeVisible();
    await expect(editor.region).toContainText('halfway');
  });

  test('starts the next lesson from its backup', async ({ page, editor }) => {
    await open(page);
    await dropFiles(page.locator('body'), [['backup.gz', [...sample('1.4.0.backup.gz')]]]);
    await expect(new SavedWork(page).dialog.getByRole('status')).toContainText('from the backup');
    await open(page, '&lesson=write-deployment');
    await expect(editor.region).toContainText('책방');
  });
});
