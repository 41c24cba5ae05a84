import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { BrowserContext, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { SavedWork } from '../../fixtures/SavedWork.ts';
import { test } from '../../fixtures/diskTest.ts';
import { startNewCluster } from '../../fixtures/places.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;

const hash = (page: Page): Promise<string> => page.evaluate(() => window.kubarium.hash());

/** Opens the page and waits until its cluster serves. */
async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.evaluate(() => window.kubarium.ready);
}

/** Brings a Pod up, and stores everything. */
async function work(page: Page): Promise<string> {
  await page.evaluate(async (yaml) => {
    await window.kubarium.pause();
    await window.kubarium.apply(yaml);
    await window.kubarium.advance('20s');
    await window.kubarium.keep();
  }, POD);
  return hash(page);
}

/** Enters a line in the plain-text terminal. */
async function type(page: Page, line: string): Promise<void> {
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.getByRole('checkbox', { name: 'Plain text' }).check();
  const field = page.getByRole('textbox', { name: 'Command line' });
  await field.fill(line);
  await field.press('Enter');
}

async function another(context: BrowserContext, address: string): Promise<Page> {
  const page = await context.newPage();
  await open(page, address);
  return page;
}

test('a reload finds cluster, moment, selection, files and terminal as they were', async ({
  page,
  cluster,
  editor,
}) => {
  await open(page, '/?lang=en');
  const before = await work(page);
  await editor.paste('kind: Pod # mine');
  await cluster.pod('default/web', 'Running').getByRole('button').first().click();
  await type(page, 'help');
  await expect(page.getByRole('log')).toContainText('Press Tab to complete');
  await page.evaluate(() => window.kubarium.keep());

  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  const note = page.locator('[data-id="note/keep"]');
  await expect(note).toContainText('Your cluster “web” was restored as you left it');
  // Otherwise it would go away on a slow machine.
  await note.hover();
  expect(await hash(page)).toBe(before);
  await expect(cluster.pod('default/web', 'Running')).toBeVisible();
  await expect(page).toHaveURL(/#Pod\/default\/web$/);
  await expect(editor.region).toContainText('mine');
  const caption = (await page.locator('.app > .caption').boundingBox())!;
  const { y, height } = (await note.boundingBox())!;
  expect(y + height).toBeLessThanOrEqual(caption.y);
  await expect(note).toBeInViewport({ ratio: 1 });

  await note.getByRole('button', { name: 'New cluster' }).click();
  await expect(note).toContainText('This is a new cluster');
  await expect(cluster.pod('default/web')).toHaveCount(0);
  await page.getByRole('button', { name: 'Go back to it' }).click();
  await expect(note).toContainText('restored as you left it');
  await expect(cluster.pod('default/web', 'Running')).toBeVisible();
  expect(await hash(page)).toBe(before);
  await type(page, 'history');
  await expect(page.getByRole('log')).toContainText('1  help');
  await expect(note).toHaveCount(0);
});

test('two tabs keep their own clusters; a closed one leaves its own to the next, unless a link names one', async ({
  page,
  context,
}) => {
  await open(page, '/?lang=en');
  const first = await work(page);
  const other = await another(context, '/?lang=en&paused=1');
  expect(await hash(other)).not.toBe(first);
  await other.evaluate(async () => {
    await window.kubarium.advance('3s');
    await window.kubarium.keep();
  });
  const second = await hash(other);
  for (const [tab, expected] of [
    [page, first],
    [other, second],
  ] as const) {
    await tab.reload();
    await tab.evaluate(() => window.kubarium.ready);
    expect(await hash(tab)).toBe(expected);
  }

  await page.close({ runBeforeUnload: false });
  const linked = await another(context, '/?lang=en&seed=5&paused=1');
  expect(await hash(linked)).not.toBe(first);
  await expect(linked.locator('[data-id="note/keep"]')).toContainText('is saved');
  const next = await another(context, '/?lang=en');
  expect(await hash(next)).toBe(first);
});

const kubectl = (page: Page, line: string): Promise<string> =>
  page.evaluate(async (words) => (await window.kubarium.kubectl(words)).stdout, line);

test('a watched link does not hide work, which the list opens, renames, deletes and restores', async ({
  page,
  cluster,
}) => {
  const saved = new SavedWork(page);
  await open(page, '/?lang=en&scenario=small');
  const before = await work(page);
  await open(page, '/?lang=en#template=deployment');
  await expect(page.locator('[data-id="note/keep"]')).toContainText('is saved');
  await expect.poll(() => kubectl(page, 'get deployments -o name')).toContain('deployment');
  await page.evaluate(() => window.kubarium.keep());
  await open(page, '/?lang=en');
  expect(await hash(page)).toBe(before);

  await startNewCluster(page, 'default');
  await expect(cluster.node('worker-3')).toBeVisible();
  await expect(page.locator('[data-id="note/keep"]')).toContainText('is saved');
  await saved.show();
  await saved.dialog.getByRole('button', { name: 'Rename web' }).click();
  await page.keyboard.type('Week <2>\n');
  await expect(saved.entries).toHaveText([
    /Open in this tab/,
    /^Week <2>\d+:\d+.* 2 nodes · 1 Pod · 2 files/,
  ]);
  await expect(saved.dialog.getByRole('button', { name: 'Rename Week <2>' })).toBeFocused();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'My cluster' }).click();
  await saved.follow(page.getByRole('menuitem', { name: /^Week <2>/ }));
  await expect(page.getByRole('button', { name: 'My cluster' })).toHaveText('My cluster: Week <2>');
  expect(await hash(page)).toBe(before);

  const journal = () => page.evaluate(() => sessionStorage.getItem('kubarium.scripts.1'));
  await kubectl(page, 'get secrets');
  expect(await journal()).toContain('get secrets');
  await saved.show();
  await saved.follow(saved.dialog.getByRole('button', { name: 'Delete Week <2>' }));
  expect(await kubectl(page, 'get pods -o name')).toBe('');
  expect(await journal()).not.toContain('get secrets');
  await saved.show();
  await expect(saved.section('Clusters and their files')).toHaveText([/this tab/, /^Untitled/]);
  await saved.dialog.getByRole('button', { name: 'Restore Week <2>' }).click();
  await saved.follow(saved.dialog.getByRole('button', { name: 'Open Week <2>' }));
  expect(await kubectl(page, 'get pods -o name')).toBe('pod/web\n');
});

test('the note about restored work offers the previous work, and says when it shows the past @release', async ({
  page,
}) => {
  await open(page, '/?lang=en&scenario=small');
  const before = await work(page);
  await open(page, '/?lang=en&scenario=small&seed=2&paused=1');
  await kubectl(page, 'create configmap example');
  await page.evaluate(() => window.kubarium.advance('20s'));
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('In the past').first()).toBeVisible();
  await page.evaluate(() => window.kubarium.keep());
  await open(page, '/?lang=en');
  const note = page.locator('[data-id="note/keep"]');
  await expect(note).toContainText('“example” was restored and is showing an earlier moment');
  await new SavedWork(page).follow(note.getByRole('button', { name: 'Open previous work: web' }));
  expect(await hash(page)).toBe(before);
});

test('work is saved after the browser has dropped the connections of page and worker', async ({
  page,
}) => {
  await open(page, '/?lang=en&scenario=small&paused=1');
  const dropNextConnection = (): void => {
    const { transaction } = Object.getOwnPropertyDescriptors(IDBDatabase.prototype);
    IDBDatabase.prototype.transaction = function (...given) {
      Object.defineProperty(IDBDatabase.prototype, 'transaction', transaction);
      this.close();
      return this.transaction(...given);
    };
  };
  await page.evaluate(dropNextConnection);
  await page
    .workers()
    .findLast((w) => /\/worker-/.test(w.url()))!
    .evaluate(dropNextConnection);
  const before = await work(page);
  await expect(page.locator('[data-id="notice/storage"]')).toHaveCount(0);
  await open(page, '/?lang=en');
  expect(await hash(page)).toBe(before);
});

test('a cluster that was only watched is not announced as saved work @release', async ({
  page,
  cluster,
}) => {
  await open(page, '/?lang=en&details=0&scenario=small#template=nginx&wait=20s');
  await expect(cluster.pod('default/nginx', 'Running')).toBeVisible();
  await startNewCluster(page, 'default');
  await expect(page.locator('[data-id="note/keep"]')).toContainText('You made no changes');
});

test("a reload keeps the terminal's kubeconfig and its files outside of the editor @release", async ({
  page,
}) => {
  await open(page, '/?lang=en&scenario=small&paused=1');
  await type(
    page,
    'kubectl config set-context jane --cluster=lab --user=jane; mkdir /opt/a; echo kept > /opt/a/b; echo $((6*7))',
  );
  await expect(page.getByRole('log')).toContainText('42');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await type(page, 'kubectl config get-contexts -o name; cat /opt/a/b');
  await expect(page.getByRole('log')).toContainText(/jane\s+lab\s+kept/);
});

test('when the storage is full the page asks, and stores again once work is deleted', async ({
  page,
}) => {
  const saved = new SavedWork(page);
  await open(page, '/?lang=en&scenario=small');
  await work(page);
  await open(page, '/?lang=en&scenario=small&seed=2&paused=1');
  await page.evaluate(() => window.kubarium.keep());
  // The browser caches its free space, so a lower quota would take effect at no certain time.
  const worker = page.workers().findLast((w) => /\/worker-/.test(w.url()))!;
  await worker.evaluate(() => {
    const { put, delete: remove } = Object.getOwnPropertyDescriptors(IDBObjectStore.prototype);
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
    IDBObjectStore.prototype.delete = function (range) {
      const isWholeVisit = (range as IDBKeyRange).lower.length === 1;
      if (isWholeVisit) Object.defineProperty(IDBObjectStore.prototype, 'put', put);
      return remove.value!.call(this, range);
    };
  });
  await kubectl(page, 'create configmap late');
  await page.getByRole('button', { name: 'Choose what to delete…' }).click();
  await expect(saved.dialog).toContainText('storage is full');
  await expect(saved.entries).toHaveText([/^late/, /^web/]);
  await saved.dialog.getByRole('button', { name: 'Delete web' }).click();
  await saved.dialog.getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(page.locator('[data-id="notice/storage"]')).toHaveCount(0);
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  expect(await kubectl(page, 'get configmap late -o name')).toBe('configmap/late\n');
});

test('leaving in the middle of an Apply needs a yes @release', async ({ page, editor }) => {
  const asks = (): Promise<boolean> =>
    page.evaluate(() => !window.dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await open(page, '/?lang=en&scenario=small&paused=1');
  expect(await asks()).toBe(false);
  await editor.apply.click();
  await expect.poll(asks).toBe(true);
  await page.evaluate(() => window.kubarium.play('max'));
  await expect.poll(asks).toBe(false);
});

test('a manifest of 5 MB is kept @release', async ({ page, editor }) => {
  await open(page, '/?lang=en&paused=1');
  await editor.paste('#'.repeat(5_000_000));
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await type(page, 'cat ubuntu.yaml | wc -c');
  await expect(page.getByRole('log')).toContainText('5000000');
});

test('without a database the page works as before @release', async ({ page, cluster }) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException('blocked', 'SecurityError');
    };
    LockManager.prototype.query = () => Promise.reject(new DOMException('denied', 'SecurityError'));
  });
  await open(page, '/?lang=en&paused=1');
  await expect(cluster.node('worker-1')).toBeVisible();
  const code = page.evaluate(() => window.kubarium.keep().catch((e: { code: string }) => e.code));
  expect(await code).toBe('NotKept');
});

test('with a full disk the page works, and says that it keeps nothing @release', async ({
  page,
  context,
  baseURL,
}) => {
  const browser = await context.newCDPSession(page);
  await browser.send('Storage.overrideQuotaForOrigin', { origin: baseURL!, quotaSize: 50_000 });
  await open(page, '/?lang=en&paused=1');
  const code = page.evaluate(() => window.kubarium.keep().catch((e: { code: string }) => e.code));
  expect(await code).toBe('NotKept');
  expect(await page.evaluate(() => window.kubarium.advance('1s'))).toBeGreaterThan(0);
});

/** What the first release stored. */
const RELEASED = new URL('../../../recordings/released/', import.meta.url);

test('links, snapshots and files of the first release open', async ({ page, cluster, editor }) => {
  const text = readFileSync(new URL('14ba4a1.json', RELEASED), 'utf8');
  const { link } = JSON.parse(text) as { link: string };
  await page.addInitScript(() => {
    if (window.location.protocol === 'about:') return;
    const files = [{ id: 3, name: 'old.yaml', text: 'kind: Pod # old' }];
    localStorage.setItem('kubarium.files.1', JSON.stringify({ files, active: 3 }));
  });
  await open(page, '/?lang=en&paused=1');
  await expect(editor.text).toHaveValue(/old/);
  const bytes = gunzipSync(readFileSync(new URL('14ba4a1.snapshot.gz', RELEASED)));
  const pods = await page.evaluate(async (snapshot) => {
    await window.kubarium.restore(new TextEncoder().encode(snapshot));
    return (await window.kubarium.kubectl('get pods')).stdout;
  }, bytes.toString());
  expect(pods.match(/^web-\S+ +1\/1 +Running/gm)).toHaveLength(5);

  await page.goto('about:blank');
  // The cluster serves once the shared run was repeated.
  await open(page, `/?lang=en${link}`);
  await expect(page.getByText(/identical to the original|commands were replayed/)).toBeVisible();
  await expect(cluster.node('worker-3')).toBeVisible();
  const shared = await page.evaluate(() => window.kubarium.kubectl('get deployment web'));
  expect(shared.stdout).toContain('web');
});
