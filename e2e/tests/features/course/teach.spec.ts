import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { applyOptions, test } from '../../fixtures/test.ts';

const LECTURE = `id: welcome
title: Welcome
chapters:
  - title: Welcome
    steps:
      - { id: start, kind: title, text: Settings live in ConfigMaps, notes: Only for me }
`;

const LESSON = `id: lab
title: Our lab
start: { cluster: small }
tasks:
  - id: create
    text: Create the ConfigMap.
    question:
      text: How many Pods will start?
      observe: { get: pods, cel: items.size() }
      options: [{ value: 0, text: No Pod }, { value: 1, text: One Pod }]
    check: [get: configmap/a]
    solution: [run: kubectl create configmap a]
`;

const TEACH = '/?lang=en&panel=lessons&section=teach&scenario=small&paused=1';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const fileOf = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

async function addFile(page: Page, phase: string, text: string): Promise<void> {
  await byId(page, `teach/add/${phase}`).click();
  await byId(page, 'teach/file').setInputFiles(fileOf('1주차 (최종).yaml', text));
}

async function downloadOf(page: Page, act: () => Promise<void>): Promise<string> {
  const [saved] = await Promise.all([page.waitForEvent('download'), act()]);
  return readFileSync(await saved.path(), 'utf8');
}

test("a teacher's course opens from its link, and the guesses of three hand-ins appear in Class", async ({
  page,
  browser,
  idleLoads,
  waitsForPage,
}) => {
  await page.goto(TEACH);
  await byId(page, 'teach/include/why').uncheck();
  await byId(page, 'teach/chapter').click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 1');
  await page.keyboard.press('Enter');
  await addFile(page, 'understand', `\uFEFF${LECTURE.replaceAll('\n', '\r\n')}`);
  await addFile(page, 'practice', LESSON);
  await byId(page, 'teach/link').click();
  const shared = await downloadOf(page, () => byId(page, 'recording/download').click());
  expect(shared).not.toMatch(/Only for me|use: why/);
  await expect(byId(page, 'teach/url')).toHaveValue(/#course=/);
  const link = await byId(page, 'teach/url').inputValue();
  await page.keyboard.press('Escape');

  const profile = await browser.newContext({ locale: 'en-US' });
  await applyOptions(profile, { idleLoads, waitsForPage });
  const student = await profile.newPage();
  const strip = new TaskStrip(student);
  await student.goto(link);
  await expect(byId(student, 'course/question')).toHaveText('Week 1');
  await byId(student, 'course/start').click();
  await expect(byId(student, 'reader/passage')).toContainText('Settings live in ConfigMaps');
  await byId(student, 'course/next').click();
  await strip.region.getByRole('button', { name: 'One Pod' }).click();
  await strip.solve();
  await strip.press('hand-in');
  await student.getByRole('textbox', { name: 'Name', exact: true }).fill('Minsu');
  const handedIn = await downloadOf(student, () => student.keyboard.press('Enter'));
  await profile.close();

  await byId(page, 'lessons/class').click();
  await byId(page, 'class/add').setInputFiles([
    fileOf('a.json', handedIn),
    fileOf('b.json', handedIn.replace('Minsu', 'Jiwoo')),
    fileOf('c.json', handedIn.replace('Minsu', 'Sam').replace('"chosen": "1"', '"chosen": "0"')),
  ]);
  const votes = /How many Pods will start\?\s*No Pod\s*1\s*One Pod\s*2/;
  await expect(page.getByRole('region', { name: 'Most common wrong guesses' })).toContainText(
    votes,
  );
  await expect(byId(page, 'class/table')).toContainText(/Week 1\s*Our lab\s*3 students/);
  await page.getByRole('button', { name: '15 Week 1' }).click();
  const card = byId(page, 'teach/misconceptions');
  await expect(card).not.toContainText('Pod');
  await card.getByRole('button', { name: 'Show' }).click();
  await expect(card).toContainText(votes);
});

test('chapters are reordered with undo, and a presented one survives a reload', async ({
  page,
}) => {
  const chapters = page.locator('[data-id^="chapter/"]');
  await page.goto(`${TEACH}&chapter=updates`);
  await byId(page, 'chapter/updates').press('ControlOrMeta+ArrowUp');
  await expect(chapters.nth(3)).toBeFocused();
  await expect(byId(page, 'teach/needs')).toContainText('“Services and DNS”, which comes later');
  await byId(page, 'chapter/pods').dragTo(chapters.first(), { targetPosition: { x: 80, y: 2 } });
  await expect(chapters.first()).toContainText('Pods and images');
  for (let i = 0; i < 2; i++) await page.keyboard.press('ControlOrMeta+z');
  await expect(byId(page, 'course/summary')).not.toContainText('Your copy');
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await byId(page, 'teach/present').click();
  await expect(page.locator('.slide-title')).toBeVisible();
  await page.keyboard.press('End');
  await expect(page).toHaveURL(/step=lab/);
  await page.reload();
  await expect(page.locator('.qr-code')).toBeVisible();
  await byId(page, 'lecture/leave').press('Enter');
  await expect(byId(page, 'teach/needs')).toBeVisible();
});

test('a bad file is explained, and a large course is offered as a file @release', async ({
  page,
}) => {
  await page.goto(TEACH);
  await addFile(page, 'fix', `${LESSON}    hint: x`);
  await expect(page.getByRole('alert')).toContainText(/line 13.*Unknown field: hint/);
  await page.keyboard.press('Escape');
  await addFile(page, 'fix', `${LESSON}# ${randomBytes(20_000).toString('hex')}`);
  await expect(byId(page, 'lesson/lab')).toBeVisible();
  expect((await new AxeBuilder({ page }).include('.lessons').analyze()).violations).toEqual([]);
  await byId(page, 'teach/share').click();
  await expect(page.getByRole('dialog')).toContainText('too large to fit in a link');
  expect(await downloadOf(page, () => byId(page, 'recording/download').click())).toContain(
    'Our lab',
  );
});
