import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { dropFiles } from './fixtures/dropFiles.ts';
import { test } from './fixtures/test.ts';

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

test('a lesson is refused in CP949 and opens in UTF-16, although its check never ends', async ({
  page,
}) => {
  await page.goto('/?lang=en&panel=lessons');
  const input = page.locator('[data-id="lessons/open"]');
  await input.setInputFiles(fileOf(Buffer.from(LESSON.replace('한', '\xc7\xd1'), 'latin1')));
  await expect(page.getByRole('alert')).toContainText('a.yaml, line 2This file is not UTF-8');
  await input.setInputFiles(fileOf(Buffer.from(LESSON, 'utf16le')));
  await page.locator('[data-id="lesson/a"]').click();
  const strip = page.locator('[data-id="region/task"]');
  await expect(strip).toContainText('Use */5 * * * * and name it web10');
  await expect(strip).toContainText('is still running: while true; do :; done');
});

test('the plain terminal keeps 5,000 lines, and dropped bytes survive a reload', async ({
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
  const tabs = editor.region.locator('.file-tab > :first-child');
  await page.goto('/?lang=en');
  await page.getByRole('button', { name: 'Files', exact: true }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('menuitem', { name: 'Open files…' }).click();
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

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.getByRole('checkbox', { name: '.env' })).not.toBeChecked();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const run = readFileSync(await (await saved).path(), 'utf8');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.keyboard.press('Control+z');
  await expect(summary).toBeHidden();
  expect(await maps()).not.toContain('dev-');

  await dropFiles(page.getByRole('main'), [['run.kubarium', run]]);
  await expect(page.getByText('identical to the original')).toBeVisible();
  await expect(tabs).toHaveText([...Object.keys(files), 'nginx.yaml', 'ubuntu.yaml']);
  expect(await maps()).toContain('configmap/dev-a\nconfigmap/dev-c\n');
});

test('the caption names the file when kubectl refuses everything of Apply all', async ({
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
