import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/diskTest.ts';

const EXAMPLE = readFileSync('src/app/page/authoring/experiment/example.yaml', 'utf8');
const MINE = EXAMPLE.replace(/^question: .*/m, 'question: Is <b>mine</b> slow?');
const QUESTION = { name: 'Is <b>mine</b> slow?' };

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const fileOf = (name: string, text: string) => ({
  name,
  mimeType: 'text/yaml',
  buffer: Buffer.from(text),
});

test('a teacher edits a copy of an experiment, previews it, keeps it and shares it', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/?lang=en&panel=lessons&section=copy:deploy');
  const editor = page.getByRole('dialog', { name: 'Write an experiment' });
  await expect(editor.getByRole('heading', { name: /during a deploy/ })).toBeVisible();
  const text = editor.getByRole('textbox');
  await text.fill(MINE.replace('containers[0]', 'containers[1]'));
  await expect(editor.locator('.lesson-problems')).toContainText(/line 14.*No manifest/);
  await text.fill(MINE);
  await expect(editor.getByRole('heading', QUESTION)).toBeVisible();
  await expect(editor.locator('.experiment[aria-busy=false]')).toContainText(/\d restarts/);
  await byId(page, 'editor/keep').click();
  await byId(page, 'editor/link').click();
  await expect(byId(page, 'editor/link')).toHaveText('Copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await editor.locator('> footer').getByRole('button', { name: 'Close' }).click();
  await expect(byId(page, 'experiments/draft')).toBeVisible();
  const list = byId(page, 'region/lessons');
  await list.getByRole('button', { name: 'Delete' }).click();
  await expect(list).toContainText('You have no experiments yet');
  await list.getByRole('button', { name: 'Undo' }).click();
  await expect(list.getByRole('link', QUESTION)).toBeVisible();

  const student = await context.newPage();
  await student.goto(link);
  await expect(student.getByRole('heading', QUESTION)).toBeVisible();
});

test('experiment files open with a course, or by themselves @release', async ({ page }) => {
  await page.goto('/?lang=en&panel=lessons&section=lectures');
  await byId(page, 'lessons/open').setInputFiles([
    fileOf('lesson.yaml', 'id: week\ntitle: Week\ntasks: [{ id: a, text: A, check: [get: pods] }]'),
    fileOf('good.yaml', EXAMPLE),
    fileOf('bad.yaml', EXAMPLE.replace('45s', '45h')),
  ]);
  await expect(page.locator('.lesson-problems')).toContainText(/bad.yaml, line 21.*Use a duration/);
  await expect(byId(page, 'course/title')).toHaveText('Week');
  await expect(byId(page, 'experiment/own:my-experiment')).toBeVisible();
  await byId(page, 'lessons/open').setInputFiles(fileOf('mine.yaml', MINE));
  await expect(page.getByRole('heading', QUESTION)).toBeVisible();
  await expect(page).toHaveURL(/my-experiment-2.*#experiment=1\./);
});
