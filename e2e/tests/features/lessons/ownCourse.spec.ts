import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { COURSE_FILES, OWN_COURSE } from '../../../../src/tooling/testing/teacherFiles.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test('a hosted course opens at its chapter, and a cut link says so @release', async ({
  page,
  context,
}) => {
  const hosted: Record<string, string> = { ...COURSE_FILES, 'week.yaml': OWN_COURSE };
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
