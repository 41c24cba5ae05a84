import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test as base } from '../../fixtures/guardedTest.ts';
import '../../fixtures/kubarium.ts';
import { ClusterPanel } from '../../fixtures/ClusterPanel.ts';
import { EditorPanel } from '../../fixtures/EditorPanel.ts';
import { chooseEntry, openPlace } from '../../fixtures/places.ts';

const test = base.extend<{ cluster: ClusterPanel; editor: EditorPanel }>({
  cluster: async ({ page }, use) => use(new ClusterPanel(page)),
  editor: async ({ page }, use) => use(new EditorPanel(page)),
});

// These tests abort downloads and throw on purpose.
test.use({
  expectedErrors:
    /net::ERR_|could not be (loaded|fetched)|dynamically imported|fetching the script|texts are missing|broken on purpose/,
});

const REGIONS = [
  ['terminal', 'Terminal'],
  ['controlplane', 'Control plane'],
  ['traffic', 'Traffic'],
  ['rules', 'Rules'],
  ['lessons', 'Lessons'],
  ['sequence', 'Sequence'],
] as const;

/** Returns whether the browser repeats a failed import. Chromium 147 fails it again until a reload. */
async function repeatsImports(page: Page): Promise<boolean> {
  const probe = "import('./probe.js').then(() => true, () => false)";
  await page.route(/probe\.js/, (r) => r.abort());
  await page.evaluate(probe);
  await page.route(/probe\.js/, (r) => r.fulfill({ contentType: 'text/javascript', body: '' }));
  return page.evaluate<boolean>(probe);
}

const notice = (page: Page) => page.locator('[data-id="notice/storage"]');

test('a browser that forbids storage: said once, and everything works', async ({
  page,
  cluster,
  editor,
}) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      },
    });
  });
  await page.goto('/?lang=en&seed=1');
  await expect(notice(page)).toContainText('This browser does not let the page save data');
  await notice(page).getByRole('button').click();
  for (const [place, name] of REGIONS) {
    await openPlace(page, place);
    await expect(page.getByRole('region', { name })).toBeVisible();
  }
  await openPlace(page, 'cluster');
  await page.getByRole('button', { name: 'Theme' }).click();
  await editor.apply.click();
  await expect(cluster.pod('default/ubuntu')).toBeVisible();
  await expect(notice(page)).toHaveCount(0);
});

test('a full storage and damaged contents are said, in Korean too @release', async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem('panels', '{"dock":');
    Storage.prototype.setItem = () => {
      throw new DOMException('exceeded', 'QuotaExceededError');
    };
  });
  await page.goto('/?lang=ko&seed=1');
  await expect(notice(page)).toContainText('손상되어');
  await page.locator('[data-id="button/theme"]').click();
  await expect(notice(page)).toContainText('가득');
});

test('the chosen theme is there at the next visit; the address wins @release', async ({ page }) => {
  const theme = () => page.locator('html').getAttribute('data-theme');
  await page.goto('/?lang=en');
  const before = await theme();
  await page.getByRole('button', { name: 'Theme' }).click();
  const chosen = await theme();
  expect(chosen).not.toBe(before);
  await page.goto('/?lang=en&seed=2');
  expect(await theme()).toBe(chosen);
  await page.goto(`/?lang=en&theme=${before}`);
  expect(await theme()).toBe(before);
});

test('code that is not fetched is explained where it was clicked, and tried again', async ({
  page,
  editor,
}) => {
  const missing = /assets\/(applyManifest|ShareDialog|Lessons)-/;
  await page.route(missing, (r) => r.abort());
  await page.goto('/?lang=en&seed=1');
  await page.evaluate(() => window.kubarium.ready);
  // The editor's notes need the same code, and share the notice.
  const fault = page.getByRole('alert').filter({ hasText: 'could not be loaded' });

  await editor.apply.click();
  const distance = async (): Promise<number> => {
    const [button, box] = await Promise.all([editor.apply.boundingBox(), fault.boundingBox()]);
    return Math.abs(button!.y - box!.y - box!.height);
  };
  await expect.poll(distance).toBeLessThan(20);
  await fault.getByRole('button', { name: 'Close' }).click();

  await openPlace(page, 'share');
  await expect(fault.getByRole('button', { name: 'Reload' })).toBeVisible();
  await fault.getByRole('button', { name: 'Close' }).click();
  await expect(fault).toHaveCount(0);

  await openPlace(page, 'lessons');
  await fault.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Load this part again' }).click();
  await expect(fault).toContainText('It failed again');

  await page.unroute(missing);
  const remedy = (await repeatsImports(page)) ? 'Try again' : 'Reload';
  await fault.getByRole('button', { name: remedy }).click();
  await expect(fault).toHaveCount(0);
  await openPlace(page, 'terminal');
  await editor.apply.click();
  await expect(editor.answers).toContainText('pod/ubuntu created');
});

test("a failure of the worker's second download is reported, and an Apply waits for the retry @release", async ({
  page,
  cluster,
  editor,
}) => {
  const missing = /assets\/questions-/;
  await page.route(missing, (r) => r.abort());
  await page.goto('/?lang=en&seed=1');
  await page.evaluate(() => window.kubarium.ready);
  const fault = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
  await fault.getByRole('button', { name: 'Close' }).click();
  await editor.apply.click();
  await expect(fault).toBeVisible();

  await page.unroute(missing);
  await expect(cluster.pod('default/ubuntu')).toBeVisible();
  await expect(fault).toHaveCount(0);
});

test('the worker retries the download that it shares with the page @release', async ({ page }) => {
  const missing = /assets\/sharedSecond-/;
  await page.route(missing, (r) => r.abort());
  await page.goto('/?lang=en&seed=1');
  await page.evaluate(() => window.kubarium.ready);
  await expect(page.getByRole('alert').filter({ hasText: 'could not be loaded' })).toBeVisible();
  await page.unroute(missing);
  expect(await page.evaluate(() => window.kubarium.hash())).toMatch(/^\w+$/);
});

test('a chapter that needs the shell offers to download it again @release', async ({ page }) => {
  const missing = /assets\/Shell-/;
  await page.route(missing, (r) => r.abort());
  await page.goto('/?lang=en&lecture=core-concepts&step=write');
  const fault = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
  await fault.getByRole('button', { name: 'Try again' }).click();
  await expect(fault).toContainText('It failed again');
  await page.unroute(missing);
  const remedy = (await repeatsImports(page)) ? 'Try again' : 'Reload';
  await fault.getByRole('button', { name: remedy }).click();
  await expect(page.locator('[data-step="write.1"][aria-busy="false"]')).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a page that was opened once goes on whole without its server @release', async ({
  page,
  context,
  cluster,
  editor,
}) => {
  // Browsers record only 250 resource timings by default.
  await page.addInitScript(() => performance.setResourceTimingBufferSize(2000));
  await page.goto('/?lang=en&seed=1');
  // A check in every frame would keep the page from becoming idle.
  await page.waitForFunction(
    () => {
      const { parts, workers } = JSON.parse(document.getElementById('late-files')!.textContent!);
      const fetched = new Set(performance.getEntriesByType('resource').map((e) => e.name));
      return [...parts, ...workers].every((f) => fetched.has(new URL(f, document.baseURI).href));
    },
    undefined,
    { polling: 500 },
  );
  await context.setOffline(true);
  for (const [place, name] of REGIONS) {
    await openPlace(page, place);
    await expect(
      page.getByRole('region', { name }).locator('> :not(.skeleton)').first(),
    ).toBeVisible();
  }
  await openPlace(page, 'cluster');
  await editor.apply.click();
  await expect(cluster.pod('default/ubuntu')).toBeVisible();
  await chooseEntry(page, 'share/link');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(page.locator('.fault')).toHaveCount(0);
});

test('a panel that fails leaves the others, and can be tried again @release', async ({
  page,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=1');
  await openPlace(page, 'terminal');
  const terminal = page.getByRole('region', { name: 'Terminal' });
  await terminal.getByRole('checkbox').check();
  await page.evaluate(() => {
    const kept = Element.prototype.scrollIntoView;
    Object.assign(window, { mend: () => (Element.prototype.scrollIntoView = kept) });
    Element.prototype.scrollIntoView = () => {
      throw new Error('broken on purpose');
    };
  });
  await terminal.getByRole('textbox').fill('kubectl get nodes');
  await page.keyboard.press('Enter');
  await expect(terminal.getByRole('alert')).toContainText('This panel has stopped');
  await expect(terminal.getByRole('alert')).toContainText('broken on purpose');
  await expect(cluster.node('worker-1')).toBeVisible();
  await page.evaluate(() => (window as unknown as { mend: () => void }).mend());
  await terminal.getByRole('button', { name: 'Try again' }).click();
  await expect(terminal.getByRole('textbox')).toBeVisible();
});

test('on a phone, a view that crashes folds its stack away and leaves the other views @release', async ({
  page,
  editor,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en&pace=10&details=0');
  await editor.apply.click();
  await page.evaluate(() => {
    Element.prototype.scrollIntoView = function () {
      if (this.closest('.application')) throw new Error('broken on purpose');
    };
  });
  await page.locator('[data-id="offer/request"]').click();
  const fault = page.getByRole('alert').filter({ hasText: 'This panel has stopped' });
  await expect(fault.getByRole('button', { name: 'Try again' })).toBeInViewport();
  await expect(fault.getByText('broken on purpose')).toBeHidden();
  await fault.getByText('Technical details').click();
  await expect(fault.getByText('broken on purpose')).toBeVisible();
  await page.getByRole('tab', { name: 'Traffic' }).click();
  await expect(page.getByRole('radio', { name: 'iptables' })).toBeVisible();
  await expect(fault).toHaveCount(0);
});

test('a fault of the whole page is no empty page @release', async ({ page }) => {
  await page.goto('/?lang=ko&seed=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.evaluate(() => {
    const kept = window.matchMedia;
    Object.assign(window, { mend: () => (window.matchMedia = kept) });
    window.matchMedia = () => {
      throw new Error('broken on purpose');
    };
  });
  await chooseEntry(page, 'present/screen');
  const fault = page.locator('.fault');
  await expect(fault).toContainText('화면이 멈췄습니다');
  await page.evaluate(() => (window as unknown as { mend: () => void }).mend());
  await fault.getByRole('button', { name: '다시 시도' }).click();
  await expect(fault).toHaveCount(0);
});

for (const [what, file] of [
  ['its script', /assets\/main-.*js/],
  ['its language', /assets\/frame\.en-.*js/],
] as const) {
  test(`plain words when the page cannot fetch ${what}`, async ({ page }) => {
    await page.route(file, (r) => r.abort());
    await page.goto('/?lang=en');
    await expect(page.getByRole('heading', { name: 'Kubarium has not started' })).toBeVisible();
    await expect(page.getByText('Kubarium이 시작되지 않았습니다')).toHaveCount(0);
    await page.unroute(file);
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(new ClusterPanel(page).node('worker-1')).toBeVisible();
  });
}

test('a stylesheet that is not fetched fails only the code that needs it, until it is there @release', async ({
  page,
}) => {
  await page.addInitScript(() => (window.requestIdleCallback = () => 0));
  await page.goto('/?lang=en&seed=1&paused=1&details=1');
  await page.evaluate(() => window.kubarium.ready);
  const missing = /assets\/dialog-.*css/;
  await page.route(missing, (r) => r.abort());
  const fault = page.getByRole('alert').filter({ hasText: 'could not be loaded' });

  await chooseEntry(page, 'share/link');
  await fault.getByRole('button', { name: 'Close' }).click();
  const { stdout } = await page.evaluate(() => window.kubarium.kubectl('get ns'));
  expect(stdout).toContain('kube-system');

  // Another dialog needs the same stylesheet.
  await page.keyboard.press('?');
  await expect(fault).toBeVisible();
  await page.unroute(missing);
  await fault.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toHaveCSS(
    'position',
    'fixed',
  );
});

test('copying without a clipboard, as on plain http; where no script may copy, the text is selected @release', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript(() => {
    Object.assign(window, { real: navigator.clipboard });
    Object.defineProperty(Navigator.prototype, 'clipboard', { value: undefined });
  });
  await page.goto('/?lang=en&seed=1');
  await chooseEntry(page, 'share/link');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Copy' }).click();
  await expect(dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
  const address = await dialog.getByRole('textbox').inputValue();
  const copied = await page.evaluate(() =>
    (window as unknown as { real: Clipboard }).real.readText(),
  );
  expect(copied).toBe(address);

  await page.evaluate(() => void (document.execCommand = () => false));
  await page.locator('[data-id="button/copy"]').click();
  const byHand = page.getByRole('dialog', { name: /copy it with Ctrl\+C/ });
  await expect(byHand).toBeVisible();
  const selected = await byHand.getByRole('textbox').evaluate((el) => {
    const { value, selectionStart, selectionEnd } = el as HTMLTextAreaElement;
    return value.slice(selectionStart, selectionEnd);
  });
  expect(selected).toContain('http://');
});
