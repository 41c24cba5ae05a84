import { expect } from '@playwright/test';
import { test } from '../fixtures/test.ts';
import { chooseEntry } from '../fixtures/places.ts';

const pod = (name: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n    - name: web\n      image: httpd:2.4\n`;

test.use({
  viewport: { width: 1366, height: 641 },
  permissions: ['clipboard-read', 'clipboard-write'],
  serviceWorkers: 'block',
});

// The checks are soft, so that one failure does not hide the next.
test('the three main uses work with no pause between actions', async ({ page, editor }) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  const { keyboard } = page;
  const pasteAndApply = async (name: string): Promise<void> => {
    await page.evaluate((text) => navigator.clipboard.writeText(text), pod(name));
    await page.locator('.editor-text').click();
    for (const key of ['a', 'v', 'Enter']) await keyboard.press(`ControlOrMeta+${key}`);
  };
  // As on a slow network, the code that names and applies a file arrives after the keys.
  let deliver!: () => void;
  const delivered = new Promise<void>((resolve) => (deliver = resolve));
  await page.route(/\/(namePasted|applyManifest)-[^/]*\.js$/, async (route) => {
    await delivered;
    await route.continue();
  });
  await page.goto('/?lang=en&details=0&seed=1&scenario=small&pace=10');

  await test.step('paste, apply and share', async () => {
    await pasteAndApply('first');
    deliver();
    await chooseEntry(page, 'share/link');
    await expect.soft(page.getByRole('dialog').getByRole('textbox')).toHaveValue(/^http/);
    await expect.soft(page.getByRole('dialog')).not.toContainText('nginx.yaml');
    await keyboard.press('Escape');
    await pasteAndApply('second');
    for (const name of ['first', 'second'])
      await expect.soft(byId(`Pod/default/${name}`)).toHaveAccessibleName(/Running/);
    await expect
      .soft(editor.region.getByRole('button', { pressed: true }))
      .toHaveText('second.yaml');
  });

  await test.step('compare two proxy modes, and undo the example', async () => {
    await byId('tab/traffic-view').click();
    await byId('mode/ipvs').click();
    await byId('button/undo-example').click();
    await expect.soft(byId('button/add-example')).toBeVisible();
    await expect.soft(page.getByRole('radio', { name: 'iptables' })).toBeChecked();
    for (const mode of ['userspace', 'nftables']) await byId(`mode/${mode}`).click();
    for (const mode of ['userspace', 'nftables'])
      await expect.soft(byId(`mode/${mode}`)).toContainText(/\d µs/);
  });

  await test.step('present, and type in a field', async () => {
    await byId('tab/application').click();
    await chooseEntry(page, 'present/screen');
    const address = page.locator('.present [data-id="browser/address"]');
    await address.click();
    await keyboard.press('ControlOrMeta+a');
    await keyboard.type('web/shop.b 1x');
    for (const key of ['Backspace', 'Home', 'ArrowRight', '-', 'End', 'n'])
      await keyboard.press(key);
    await expect.soft(address).toHaveValue('w-eb/shop.b 1n');
    await expect.soft(page.locator('.present .keys kbd')).toHaveText(['Page Down', 'Page Up']);
    await keyboard.press('Escape');
    await expect.soft(page.locator('.present .keys kbd').first()).toHaveText('Space');
  });
});
