import { expect } from '@playwright/test';
import { test } from '../../fixtures/diskTest.ts';

test("vi's unsaved changes survive a reload in a browser without beforeunload @release", async ({
  page,
  terminal,
}) => {
  await page.addInitScript(() =>
    window.addEventListener('beforeunload', (event) => event.stopImmediatePropagation()),
  );
  await page.goto('/?lang=en&seed=1&pace=10&panel=terminal');
  await terminal.open('echo saved > a.yaml', 'vi a.yaml');
  await terminal.type('A and typed');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await expect(terminal.region).toContainText('your unsaved changes were written to a-2.yaml');
  await terminal.enter('grep -c typed a.yaml a-2.yaml');
  await expect(terminal.region).toContainText(/a\.yaml:0\s*a-2\.yaml:1/);
});
