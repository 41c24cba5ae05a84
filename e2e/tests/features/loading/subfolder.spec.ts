import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { NETWORK_ERRORS, test } from '../../fixtures/guardedTest.ts';
import { ClusterPanel } from '../../fixtures/ClusterPanel.ts';
import { builtFile, StaticHost } from '../../fixtures/StaticHost.ts';

// These tests stop their host, or make it refuse a file.
test.use({ expectedErrors: NETWORK_ERRORS });

let host: StaticHost;
test.beforeEach(() => void (host = new StaticHost()));
test.afterEach(() => host.stop());

async function expectWorkingPage(page: Page): Promise<void> {
  await expect(new ClusterPanel(page).node('worker-1')).toBeVisible();
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  await terminal.getByRole('checkbox').check();
  await terminal.getByRole('textbox').fill('kubectl get nodes');
  await page.keyboard.press('Enter');
  await expect(terminal.getByRole('log')).toContainText('worker-3');
}

test('the built page runs in a folder of any host, also without HTTPS', async ({ page }) => {
  // What browsers withhold from http:// pages other than loopback.
  await page.addInitScript(() => {
    for (const name of ['randomUUID', 'subtle']) Reflect.deleteProperty(Crypto.prototype, name);
    for (const name of ['locks', 'serviceWorker', 'storage'])
      Reflect.deleteProperty(Navigator.prototype, name);
  });
  await page.goto(`${await host.start()}?lang=en&seed=1`);
  await expectWorkingPage(page);
  expect(host.missing).toEqual([]);
  const preview = await page.locator('meta[property="og:image"]').getAttribute('content');
  expect(builtFile(preview!)?.toString('latin1', 1, 4)).toBe('PNG');
});

test('after one visit it opens offline; a new version is shown at once', async ({ page }) => {
  const address = `${await host.start()}?lang=en&paused=1`;
  await page.goto(address);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  expect(host.missing).toEqual([]);

  const api = page.waitForResponse(/api\/v1/);
  await page.evaluate(() => fetch('api/v1/pods'));
  expect((await api).fromServiceWorker()).toBe(false);

  for (const name of ['assets/site.css', 'assets/site-override.css']) {
    for (const text of ['old', 'new']) {
      host.read = (file) => (file === name ? text : builtFile(file));
      const read = async (url: string) => (await fetch(url, { cache: 'no-store' })).text();
      expect(await page.evaluate(read, name)).toBe(text);
    }
  }

  const next: Record<string, string> = {
    'index.html': String(builtFile('index.html')).replace('<title>', '<title>Next '),
    'sw.js': String(builtFile('sw.js')).replace(/version:./, '$&next'),
  };
  host.read = (name) => next[name] ?? builtFile(name);
  await page.reload();
  await expect(page).toHaveTitle(/^Next/);

  // Leaves the folder: the browser may keep the old worker for minutes while a page uses it.
  await page.route('**/outside', (r) => r.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto(new URL('/outside', address).href);
  // While a route exists, Playwright intercepts every request and disables the browser's cache.
  await page.unrouteAll();
  const registration = await page.evaluateHandle(
    async (url) => (await navigator.serviceWorker.getRegistration(url))!,
    address,
  );
  await registration.evaluate(async (r) => void (await r.update()));
  const states = () =>
    registration.evaluate((r) => [r.installing, r.waiting, r.active].map((w) => w?.state));
  await expect.poll(states, { timeout: 90_000 }).toEqual([undefined, undefined, 'activated']);

  host.stop();
  await page.goto(`${address}&seed=2`);
  await expect(page).toHaveTitle(/^Next/);
  await expectWorkingPage(page);
});

test('downloads that fail for a while do not prevent offline use @release', async ({ page }) => {
  // The page's own download fails first, and then the service worker's.
  host.read = (name) =>
    /ShareDialog-.*js$/.test(name) && host.missing.length < 2 ? undefined : builtFile(name);
  await page.goto(`${await host.start()}?lang=en&paused=1`);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  expect(host.missing).toHaveLength(2);
  host.stop();
  await page.reload();
  await expectWorkingPage(page);
});
