import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { stringify } from 'yaml';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const FILES = {
  'talk.yaml': `id: talk
title: My talk
chapters:
  - title: One
    steps: [{ id: start, kind: title, text: Welcome, prose: Read this first. }]
`,
  'try.yaml': readFileSync('src/scenarios/experiments/ubuntu.yaml', 'utf8'),
  '실습.yaml': `id: lab
title: My lab
start: { cluster: small }
tasks:
  - id: create
    text: Create the ConfigMap.
    check: [get: configmap/a]
    solution: [run: kubectl create configmap a]
`,
};

const COURSE = `id: week
title: Cloud computing
chapters:
  - use: why
  - { id: mine, title: Mine, understand: [talk.yaml], predict: [try.yaml], practice: [실습.yaml] }
`;

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test('a course opens from its link with its own items, and a changed folder replaces it', async ({
  page,
}) => {
  const code = deflateRawSync(COURSE + stringify({ files: FILES })).toString('base64url');
  await page.goto(`/?lang=en&chapter=mine#course=1.${code}`);
  await byId(page, 'course/start').click();
  await expect(page.getByText('Read this first.')).toBeVisible();
  await byId(page, 'course/next').click();
  await page.getByRole('button', { name: 'Just show me' }).click();
  await byId(page, 'course/next').click();
  const strip = new TaskStrip(page);
  await expect(strip.region).toContainText('Create the ConfigMap.');
  await strip.solve();
  await byId(page, 'button/lessons-page').click();
  await expect(byId(page, 'course/summary')).toContainText('1 of 2');

  const changed = ['week (1).yml', `${COURSE}  - use: pods\n`] as const;
  await dropFiles(page.locator('body'), [changed]);
  await expect(byId(page, 'region/lessons')).toContainText(/week \(1\)\.yml, line 5.*talk\.yaml/);
  await dropFiles(page.locator('body'), [changed, ...Object.entries(FILES)]);
  await expect(page.getByRole('dialog')).toContainText('Your progress carries over.');
  await page.getByRole('button', { name: 'Replace mine' }).click();
  await expect(byId(page, 'course/summary')).toContainText('1 of 3');
});

test('a hosted course opens at its chapter, and a cut link says so @release', async ({
  page,
  context,
}) => {
  const hosted: Record<string, string> = { ...FILES, 'week.yaml': COURSE };
  await context.route('**/hosted/*', (route) =>
    route.fulfill({ body: hosted[decodeURI(route.request().url()).split('/').at(-1)!]! }),
  );
  await page.goto('/?lang=en&course=hosted/week.yaml&chapter=mine');
  const region = byId(page, 'region/lessons');
  await expect(region).toContainText('My lab');
  await page.goto('/?lang=en#course=1.abcdefgh');
  await expect(region).toContainText('The course in this link cannot be read');
  await expect(region).toContainText('Cloud computing');
});
