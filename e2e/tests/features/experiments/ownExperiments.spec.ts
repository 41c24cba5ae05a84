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
