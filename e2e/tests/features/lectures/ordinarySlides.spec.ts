import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

/** Runs in the page. Pastes a large image of one color. */
async function pastePhoto(): Promise<void> {
  const canvas = new OffscreenCanvas(3000, 2000);
  canvas.getContext('2d')!.fillRect(0, 0, 3000, 2000);
  const clipboardData = new DataTransfer();
  clipboardData.items.add(
    new File([await canvas.convertToBlob()], 'our-rack.png', { type: 'image/png' }),
  );
  const event = Object.assign(new Event('paste', { bubbles: true }), { clipboardData });
  document.activeElement!.dispatchEvent(event);
}

test('a pasted image and its script reach the file, the slide and the handout', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&details=0');
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.kubectl('run web --image=nginx');
  });
  await chooseEntry(page, 'share/slide');
  await byId(page, 'recording/slide').waitFor();
  await byId(page, 'recording/insert').click();
  await page.getByRole('menuitem', { name: 'Image…' }).click();
  await byId(page, 'recording/image').setInputFiles({
    name: 'notes.png',
    mimeType: 'image/png',
    buffer: Buffer.from('No image'),
  });
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('could not be read');
  await page.evaluate(pastePhoto);
  await expect(byId(page, 'recording/slide-title')).toHaveValue('our rack');
  await byId(page, 'recording/slide-alt').fill('Three servers');
  await byId(page, 'recording/slide-prose').fill('Each server is a node.');
  await byId(page, 'recording/done').click();

  await page.getByRole('button', { name: 'Share lecture' }).click();
  const saving = page.waitForEvent('download');
  await byId(page, 'recording/download').click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toContain('image: data:image/');
  await page.getByRole('button', { name: 'Done' }).click();

  await page.getByRole('button', { name: /^Edit slide 2/ }).click();
  await page.getByRole('button', { name: 'Present from here' }).click();
  const image = page.getByRole('img', { name: 'Three servers' });
  await expect(image).toHaveJSProperty('naturalWidth', 1920);
  await page.keyboard.press('s');
  await expect(byId(page, 'region/notes')).toContainText('Each server is a node.');
  await page.keyboard.press('p');
  await expect(page.locator('.handout-row', { has: image })).toContainText(
    'Each server is a node.',
  );
});

test('an SVG runs no script and loads nothing, even in its own tab @release', async ({
  page,
  context,
  baseURL,
}) => {
  const tracker = new URL('/tracker.png', baseURL).href;
  const body = `id: drawing
title: Drawing
chapters: [{ title: One, steps: [{ id: a, kind: figure, text: A, figure: { file: a, alt: A box } }] }]
files:
  a: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 9">
      <script>console.log('script ran')</script><image href="${tracker}" width="1" height="1"/>
    </svg>`;
  const seen: string[] = [];
  context.on('console', (message) => seen.push(message.text()));
  context.on('request', (request) => seen.push(request.url()));
  await page.route('**/drawing.yaml', (route) => route.fulfill({ body }));
  await page.goto('/?lang=en&lecture=drawing.yaml');
  const image = page.getByRole('img', { name: 'A box' });
  await expect(image).toHaveJSProperty('naturalWidth', 16);
  await (await context.newPage()).goto((await image.getAttribute('src'))!);
  expect(seen.filter((one) => one === tracker || one === 'script ran')).toEqual([]);
});
