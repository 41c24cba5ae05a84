import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const LESSON = `id: a
title: 한
start: { cluster: small }
tasks:
  - id: t
    text: "**Use \`*/5 * * * *\`** and name it web10"
    check: [{ run: "while true; do :; done" }]
    solution: [{ run: "true" }]
`;

const fileOf = (buffer: Buffer) => ({ name: 'a.yaml', mimeType: 'text/plain', buffer });

test('a lesson is refused in CP949 and opens in UTF-16, although its check never ends @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&panel=lessons&section=lectures');
  const input = page.locator('[data-id="lessons/open"]');
  await input.setInputFiles(fileOf(Buffer.from(LESSON.replace('한', '\xc7\xd1'), 'latin1')));
  await expect(page.getByRole('alert')).toContainText('a.yaml, line 2This file is not UTF-8');
  await input.setInputFiles(fileOf(Buffer.from(`\uFEFF${LESSON}`, 'utf16le')));
  await page.locator('[data-id="lesson/a"]').click();
  const strip = page.locator('[data-id="region/task"]');
  await expect(strip).toContainText('Use */5 * * * * and name it web10');
  await expect(strip).toContainText('is still running: while true; do :; done');
});

test('the plain terminal keeps 5,000 lines, and dropped bytes survive a reload @release', async ({
  page,
}) => {
  const input = page.getByRole('textbox', { name: 'Command line' });
  const log = page.locator('[data-id="terminal/log"]');
  const enter = async (line: string): Promise<void> => {
    await page.getByRole('checkbox', { name: 'Plain text' }).check();
    await input.fill(line);
    await input.press('Enter');
  };
  await page.goto('/?lang=en&paused=1&panel=terminal');
  await page.evaluate(() => window.kubarium.ready);
  await dropFiles(page.getByRole('main'), [['ks.jks', [0xfe, 0xed, 0, 1]]]);
  await expect(page.getByRole('alert')).toContainText('The file is available only in the terminal');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  await enter('seq 99999; base64 ks.jks');
  await expect(log).toContainText('/u0AAQ==');
  expect((await log.textContent())!.split('\n', 1)).toEqual(['95001']);
});

const mapOf = (name: string, value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  key: ${value}\n`;

test('files are opened and applied with one Undo, and a saved run opens beside them', async ({
  page,
  editor,
}) => {
  const maps = async (): Promise<string> =>
    (await page.evaluate(() => window.kubarium.kubectl('kubectl get cm -o name'))).stdout;
  await page.goto('/?lang=en');
  await page.getByRole('button', { name: 'Files', exact: true }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open files…' }).click();
  const files = {
    'kustomization.yaml': 'resources: [a.yaml, b.yaml]\nnamePrefix: dev-\n',
    'a.yaml': mapOf('a', 'v') + `---\n${mapOf('c', 'v')}`,
    'b.yaml': mapOf('b', '1'),
    '.env': 'KEY=private',
  };
  await (
    await chooser
  ).setFiles(Object.entries(files).map(([name, text]) => ({ ...fileOf(Buffer.from(text)), name })));
  await expect(editor.region).toContainText('kubectl apply -k .');
  await page.evaluate(() => window.kubarium.play('max'));
  await page.getByRole('button', { name: 'Apply all' }).click();
  const summary = page.locator('[data-id="files/applied"]');
  await expect(summary).toContainText('1 object rejected · 2 created');
  await page.evaluate(() => window.kubarium.pause());
  await summary.getByRole('button', { name: 'b.yaml, line 6' }).click();
  await expect(editor.region).toContainText('kubectl apply -f b.yaml');

  await chooseEntry(page, 'share/link');
  await expect(page.getByRole('checkbox', { name: '.env' })).not.toBeChecked();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const run = readFileSync(await (await saved).path(), 'utf8');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.locator('[data-id="button/undo"]').click();
  await expect(summary).toBeHidden();
  expect(await maps()).not.toContain('dev-');

  await dropFiles(page.getByRole('main'), [['run.kubarium', run]]);
  await expect(page.getByText('identical to the original')).toBeVisible();
  const listed = (await editor.openList()).getByRole('listitem');
  await expect(listed).toHaveText([...Object.keys(files), 'nginx.yaml', 'ubuntu.yaml'].toSorted());
  expect(await maps()).toContain('configmap/dev-a\nconfigmap/dev-c\n');
});

test('the caption names the file when kubectl refuses everything of Apply all @release', async ({
  page,
}) => {
  await page.goto('/?lang=en');
  await page.evaluate(() => window.kubarium.ready);
  await dropFiles(page.getByRole('main'), [
    ['a.yaml', 'apiVersion: v1\nkind: pod\nmetadata: { name: a }\n'],
    ['b.yaml', 'apiVersion: v1\nkind: pod\nmetadata: { name: b }\n'],
  ]);
  await page.getByRole('button', { name: 'Apply all' }).click();
  await expect(page.locator('[data-id="caption"]')).toContainText(/Nothing was applied.*a\.yaml/);
});

test('a file is created, closed, renamed and deleted by keys, and survives each reload', async ({
  page,
  editor,
}) => {
  const reload = async (): Promise<void> => {
    await page.evaluate(() => window.kubarium.keep());
    await page.reload();
    await page.evaluate(() => window.kubarium.ready);
  };
  await page.goto('/?lang=en');
  await page.evaluate(() => window.kubarium.ready);
  const list = await editor.openList();
  const row = (name: string) => list.getByRole('button', { name, exact: true });
  await row('New file').press('Enter');
  await page.keyboard.type('nginx\n');
  await expect(list).toContainText('already exists');
  await list.getByRole('textbox').fill('app/web.yaml');
  await page.keyboard.press('Enter');
  await expect(editor.text).toBeFocused();
  await editor.paste('# homework');
  await expect(editor.region).toContainText('homework');
  await expect(editor.region.locator('.file-tab')).toHaveCount(3);
  await editor.region.getByRole('button', { name: 'Close app/web.yaml' }).press('Enter');
  await expect(
    editor.region.getByRole('button', { name: 'ubuntu.yaml', exact: true }),
  ).toBeFocused();

  await reload();
  await expect(editor.region.locator('.file-tab')).toHaveCount(2);
  await editor.openList();
  await expect(row('ubuntu.yaml')).toBeFocused();
  for (const key of ['Home', 'F2', 'Escape', 'ArrowDown', 'F2']) await page.keyboard.press(key);
  await page.keyboard.type('mine\n');
  await expect(row('app/mine.yaml')).toBeFocused();
  await page.keyboard.press('Delete');
  await expect(list.getByRole('listitem')).toHaveText(['nginx.yaml', 'ubuntu.yaml']);

  await reload();
  await editor.openList();
  await row('Trash').click();
  await page.getByRole('button', { name: 'Restore app/mine.yaml' }).click();
  await expect(page.locator('.editor')).toContainText('homework');
});

test('a phone finds one of 2,000 files, and shows its tab after a reload @release', async ({
  page,
  editor,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en');
  const files = Array.from({ length: 2000 }, (_, i) => [`${i}.yaml`, mapOf(`m${i}`, 'v')] as const);
  await page.evaluate(() => window.kubarium.ready);
  await dropFiles(editor.region, files);
  await editor.region.getByText(/2\s000 files were opened/).waitFor();
  const list = await editor.openList();
  await list.locator('[aria-current]').press('End');
  await expect(list.getByRole('button', { name: '1999.yaml', exact: true })).toBeInViewport();
  expect(await list.getByRole('listitem').count()).toBeLessThan(50);
  await list.getByRole('searchbox').pressSequentially('1234\n');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await expect(
    editor.region.getByRole('button', { name: '1234.yaml', pressed: true }),
  ).toBeInViewport({ ratio: 1 });
});
