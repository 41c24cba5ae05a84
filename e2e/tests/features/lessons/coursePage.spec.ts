import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test.use({ viewport: { width: 1366, height: 641 } });

test('the course fits a laptop, Back and Forward follow its chapters, and the Index filters', async ({
  page,
}) => {
  const question = byId(page, 'course/question');
  await page.goto('/?lang=en&panel=lessons');
  await expect(byId(page, 'course/start')).toHaveText('Start');
  for (const id of ['chapter/why', 'chapter/nodes', 'lesson/first-repair', 'course/shortcut'])
    await expect(byId(page, id)).toBeInViewport({ ratio: 0.99 });
  await byId(page, 'chapter/controllers').click();
  await expect(page).toHaveURL(/chapter=controllers/);
  await page.goBack();
  await expect(question).toContainText('What is a container');
  await page.goForward();
  await expect(question).toHaveText('Who brings my Pod back?');

  await byId(page, 'lessons/index').click();
  await byId(page, 'index/experiment').click();
  await expect(byId(page, 'experiment/deploy')).toBeVisible();
  await expect(byId(page, 'lesson/claims')).toBeHidden();
  await byId(page, 'index/domain').selectOption('cka/storage');
  await expect(byId(page, 'lesson/claims')).toBeVisible();
  await expect(byId(page, 'lesson/dns')).toBeHidden();
});

test('every released section still opens, and is accessible @release', async ({ page }) => {
  test.slow();
  for (const [section, id] of Object.entries({
    domains: 'index/domain',
    exam: 'exam/start',
    puzzle: 'puzzle/start',
    progress: 'progress/export',
    class: 'class/add',
    lectures: 'lecture/core-concepts',
    'my-experiments': 'experiments/write',
    concepts: 'lesson/raft',
  })) {
    await page.goto(`/?lang=en&paused=1&panel=lessons&section=${section}`);
    await expect(byId(page, id)).toBeAttached();
    expect((await new AxeBuilder({ page }).include('.lessons').analyze()).violations).toEqual([]);
  }
});
