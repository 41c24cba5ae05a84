import { createHash } from 'node:crypto';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/diskTest.ts';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import { largeText } from '../../fixtures/largeText.ts';
import { SavedWork } from '../../fixtures/SavedWork.ts';
import { TerminalPanel } from '../../fixtures/TerminalPanel.ts';

const notice = (page: Page) => page.locator('[data-id="notice/storage"]');

const kubectl = (page: Page, line: string): Promise<string> =>
  page.evaluate(async (words) => (await window.kubarium.kubectl(words)).stdout, line);

async function open(page: Page, query = ''): Promise<void> {
  // Otherwise this copy of the files would hide a fault of the database.
  await page.addInitScript(() => localStorage.removeItem('kubarium.files.1'));
  await page.goto(`/?lang=en&paused=1${query}`);
  await page.evaluate(() => window.kubarium.ready);
}

/** Makes a cluster with a large file, and a large file in the trash. */
async function makeLargeWork(page: Page): Promise<void> {
  await open(page, '&scenario=small');
  await kubectl(page, 'create configmap mine');
  await dropFiles(
    page.locator('body'),
    ['kept', 'deleted'].map((name) => [`${name}.yaml`, largeText(name)]),
  );
  await page.getByRole('button', { name: 'Files', exact: true }).click();
  await page.getByRole('button', { name: 'Delete deleted.yaml' }).click();
  await page.keyboard.press('Escape');
  const saved = new SavedWork(page);
  await saved.show();
  await expect(saved.section('Trash')).toHaveText([/deleted\.yaml/]);
  await page.evaluate(() => window.kubarium.keep());
}

async function expectLargeWork(page: Page): Promise<void> {
  expect(await kubectl(page, 'get configmap mine -o name')).toBe('configmap/mine\n');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const terminal = new TerminalPanel(page);
  await terminal.enter('sha256sum kept.yaml');
  await expect(terminal.region).toContainText(
    createHash('sha256').update(largeText('kept')).digest('hex'),
  );
  const saved = new SavedWork(page);
  await saved.show();
  await expect(saved.section('Trash')).toHaveText([/deleted\.yaml/]);
  await saved.downloadBackup();
  await expect(saved.dialog.getByRole('status')).toContainText('Downloaded');
}

test('large files, clusters and trash are read after a restart, and backed up', async ({
  page,
  openBrowser,
}) => {
  await makeLargeWork(page);
  const next = await openBrowser('restarted');
  await open(next);
  await expectLargeWork(next);
  await expect(notice(next)).toHaveCount(0);
});

test.describe('when Chromium emulates an iPhone', () => {
  test.use({
    userAgent: 'Mozilla/5.0 (iPhone) AppleWebKit/605.1.15 Version/18.0 Safari/604.1',
    // For this user agent, Monaco writes to the clipboard at every click.
    expectedErrors: /Clipboard|Canceled/,
  });

  test('large values are still read', async ({ page }) => {
    await makeLargeWork(page);
    await open(page);
    await expectLargeWork(page);
  });
});

test('files that cannot be read neither stop the page nor get overwritten', async ({
  page,
  openBrowser,
}) => {
  await makeLargeWork(page);
  await page.addInitScript(() => {
    const { get } = Object.getOwnPropertyDescriptors(IDBObjectStore.prototype);
    IDBObjectStore.prototype.get = function (key) {
      if (this.name === 'files') throw new DOMException('the disk is busy', 'UnknownError');
      return get.value!.call(this, key);
    };
  });
  await open(page);
  await expect(notice(page)).toContainText(/could not be read.*UnknownError: the disk is busy/);
  await expect(notice(page)).not.toContainText('corrupted');
  expect(await kubectl(page, 'get configmap mine -o name')).toBe('configmap/mine\n');
  await page.evaluate(() => window.kubarium.keep());
  await notice(page).getByRole('button', { name: 'Open Saved work' }).click();
  await expect(page.getByRole('button', { name: 'Open mine' })).toBeVisible();

  const next = await openBrowser('restarted');
  await open(next);
  await expectLargeWork(next);
});

test.describe('where persistent storage needs permission', () => {
  test.use({ userAgent: 'Mozilla/5.0 (X11; Linux x86_64; rv:153.0) Gecko/20100101 Firefox/153.0' });

  test('it is requested only from Saved work', async ({ page }) => {
    await page.addInitScript(() => {
      const answers = [false, true];
      navigator.storage.persist = async () => answers.shift()!;
    });
    await open(page, '&scenario=small');
    await kubectl(page, 'create configmap mine');
    const saved = new SavedWork(page);
    await saved.show();
    const request = saved.dialog.getByRole('button', { name: 'Ask the browser to keep it' });
    await request.click();
    await expect(saved.dialog.getByRole('status')).toContainText('did not allow');
    await request.click();
    await expect(saved.dialog).toContainText('keeps it unless you clear');
    await expect(request).toHaveCount(0);
  });
});
