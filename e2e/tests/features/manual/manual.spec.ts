import { expect } from '@playwright/test';
import { NETWORK_ERRORS, test } from '../../fixtures/guardedTest.ts';
import { readManual } from '../../../../src/tooling/build/manual/readManual.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { StaticHost } from '../../fixtures/StaticHost.ts';

test.describe('offline', () => {
  // Downloads fail once the test has stopped its host.
  test.use({ expectedErrors: NETWORK_ERRORS });

  test('the manual works in a subfolder, and offline if nothing else was visited @release', async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const site = await host.start();
    const problems: string[] = [];
    context.on('request', (request) => {
      if (!request.url().startsWith(site)) problems.push(request.url());
    });
    try {
      await page.goto(`${site}docs/traffic.html`);
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
      expect([...problems, ...host.missing]).toEqual([]);
    } finally {
      host.stop();
    }
    await page.reload();
    await expect(page.locator('h1')).toContainText('Traffic');
    await expect(page.locator('article img').first()).not.toHaveJSProperty('naturalWidth', 0);
    await page.goto(`${site}docs`);
    await expect(page.locator('h1')).toHaveText('Kubarium manual');
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('textbox').fill('docker compose');
    await page.locator('dialog a[href*="docs/compose"]').click();
    await expect(page.locator('h1')).toContainText('Compose');
  });
});

test.describe('online', () => {
  test.use({ serviceWorkers: 'block', permissions: ['clipboard-read', 'clipboard-write'] });

  // Embeds have their own tests. Here they would still be loading during a check or a navigation.
  test.beforeEach(({ page }) =>
    page.route('**/embed.js', (route) => route.fulfill({ contentType: 'text/javascript' })),
  );

  test('a reader navigates, copies, searches, and switches language and theme', async ({
    page,
  }) => {
    const violations = async () => (await (await axeFor(page, 'html')).analyze()).violations;
    await page.goto('/docs');
    expect(await violations()).toEqual([]);
    await page.getByRole('main').getByRole('link', { name: 'Nodes', exact: true }).click();
    await page.getByRole('link', { name: 'Previous Scheduling' }).click();
    await page.waitForURL('**/scheduling.html');
    await page.getByRole('button', { name: 'Copy' }).first().click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toMatch(/^apiVersion: v1\s+kind: Pod/);
    expect(await violations()).toEqual([]);

    await page.getByRole('button', { name: 'Switch theme' }).click();
    await page.getByRole('link', { name: '한국어', exact: true }).first().click();
    await page.waitForURL('**/scheduling.ko.html');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect(await violations()).toEqual([]);
    const section = page.locator('.outline a').nth(2);
    await section.click();
    await expect(section).toHaveAttribute('aria-current', 'true');

    await page.getByRole('button', { name: '검색' }).click();
    await page.getByRole('textbox').fill('테인트');
    const result = page.locator('dialog a').first();
    await result.waitFor();
    // This is how Safari reports the Enter that completes a syllable.
    await page.getByRole('textbox').dispatchEvent('keydown', { key: 'Enter', keyCode: 229 });
    await page.keyboard.press('ArrowDown');
    await expect(result).toBeFocused();
    expect(await violations()).toEqual([]);
    await page.keyboard.press('Escape');
    await page.getByRole('link', { name: 'Kubarium 열기' }).click();
    await page.locator('[data-id="button/help"]').waitFor();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  });

  test('every page fits a phone @release', async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    for (const { url } of readManual()) {
      await page.goto(url);
      expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), url).toBe(360);
    }
    await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('link', { name: 'Glossary' }).click();
    await expect(page.locator('h1')).toHaveText('Glossary');
  });

  test("a view and Help open the manual in a new tab, in the user's language @release", async ({
    page,
    context,
  }) => {
    const expectTab = async (selector: string, url: string): Promise<void> => {
      const [tab] = await Promise.all([context.waitForEvent('page'), page.click(selector)]);
      await expect(tab).toHaveURL(url);
      await tab.close();
    };
    await page.goto('/?lang=ko&view=traffic&paused=1');
    await expectTab('[data-id="manual/traffic"]', '/docs/traffic.ko.html');
    await page.click('[data-id="button/help"]');
    await expectTab('[data-id="manual/index"]', '/docs/index.ko.html');
    await expectTab('text=라이선스', '/licenses.txt');

    await page.setViewportSize({ width: 390, height: 844 });
    await page.click('[data-id="button/settings"]');
    await expectTab('[data-id="manual/traffic"]', '/docs/traffic.ko.html');
  });
});
