import { deflateRawSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/diskTest.ts';

const lessonLink = (title: string): string => {
  const source = `id: week\ntitle: ${title}\ntasks: [{ id: a, text: Read ${title}., check: [ready: pod/a] }]`;
  return `/?lang=en#lesson=1.${deflateRawSync(source).toString('base64url')}`;
};

test("a linked lesson is listed beside the user's own, until they replace that", async ({
  page,
}) => {
  const notice = page.locator('[data-id="notice/copy"]');
  const listed = page.locator('[data-id^="lessons/own:"]');
  const expectListed = async (titles: readonly string[]): Promise<void> => {
    await page.locator('[data-id="course/menu"]').click();
    await expect(listed).toHaveText(titles);
    await expect(listed.first()).toHaveAttribute('data-id', 'lessons/own:week');
    await page.keyboard.press('Escape');
  };
  for (const title of ['Mine', 'Theirs']) {
    await page.goto(lessonLink(title));
    await expect(page.getByText(`Read ${title}.`)).toBeVisible();
  }
  await expect(notice).toContainText('“Theirs” is a different version of “Mine”');
  await page.locator('[data-id="button/lessons-page"]').click();
  await expectListed(['Mine', 'Theirs']);
  await notice.getByRole('button', { name: 'Replace the one I had' }).click();
  await expect(notice.getByRole('button', { name: 'Undo' })).toBeVisible();
  await expectListed(['Theirs']);
  await notice.getByRole('button', { name: 'Undo' }).click();
  await expectListed(['Mine', 'Theirs']);
  await notice.getByRole('button', { name: 'Keep both' }).click();
  await expect(notice).toBeHidden();
});
