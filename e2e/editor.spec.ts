import { expect } from '@playwright/test';
import { test } from './fixtures/test.ts';

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: dropped }\n';

interface Dropped {
  readonly name: string;
  readonly bytes: readonly number[];
}

test('a file dropped onto the page opens, or is refused in words', async ({ page, editor }) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  const drop = async (file: Dropped): Promise<void> => {
    const dataTransfer = await page.evaluateHandle(({ name, bytes }) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(bytes)], name));
      return transfer;
    }, file);
    await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
  };
  const utf16 = Array.from(`\uFEFF${MAP}`, (c) => c.charCodeAt(0)).flatMap((n) => [
    n & 255,
    n >> 8,
  ]);
  await drop({ name: 'map.yml', bytes: utf16 });
  await expect(editor.region.getByRole('button', { name: 'map.yml', exact: true })).toBeVisible();
  await expect(editor.region).toContainText('dropped');
  await drop({ name: 'photo.png', bytes: [0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 13] });
  await expect(editor.region.getByRole('alert')).toHaveText('photo.png is not a text file.');
  await expect(editor.region).toContainText('dropped');
});

test('quotes from a slide are mended, problems are those of YAML 1.1, and the keyboard finds the way out', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await editor.paste(`${MAP}data: { greeting: “hello” }\n`);
  const notes = editor.region.getByRole('list', { name: 'Notes' });
  await expect(notes).toContainText('Line 4 These are typographic quotes');
  await notes.getByRole('button', { name: 'Replace them by straight quotes' }).click();
  await expect(editor.region).toContainText('greeting: "hello"');
  await expect(notes).toBeHidden();

  await editor.paste(`apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    ssd: yes
spec:
  hostNetwork: on
  containers: [{ name: c, image: "nginx:1.27" }]
`);
  await expect(editor.region.locator('.squiggly-error, .squiggly-warning')).toHaveCount(1);
  const hint = editor.region.getByText('Esc, then Tab leaves the editor.');
  await editor.region.getByRole('button', { name: 'Apply', exact: true }).focus();
  await expect(hint).toBeHidden();
  await page.keyboard.press('Tab');
  await expect(editor.text).toBeFocused();
  await expect(hint).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(editor.text).not.toBeFocused();
  await expect(hint).toBeHidden();
});
