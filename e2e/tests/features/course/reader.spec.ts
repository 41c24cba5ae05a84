import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { holdFiles } from '../../fixtures/holdFiles.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test.use({ viewport: { width: 1366, height: 641 }, reducedMotion: 'reduce' });

const ARTICLE = '/?lecture=chapter-controllers&read=1&lang=en';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const passage = (page: Page, step: string) =>
  page.locator(`[data-id="reader/passage"][data-step="${step}"]`);
const progress = (page: Page) =>
  page.evaluate(() => JSON.parse(localStorage.getItem('kubarium.progress.2') ?? '{}') as unknown);

async function expectStep(page: Page, step: string): Promise<void> {
  await expect(passage(page, step)).toHaveAttribute('aria-current', 'true');
  await expect(passage(page, step)).toBeInViewport();
  await expect(byId(page, 'reader/picture')).toHaveAttribute('data-step', step);
}

const ENGINE = /assets\/(worker|shared(First|Second))-/;

test('an article is read before the engine arrives, pauses at a question, and is done at its end', async ({
  page,
}) => {
  const release = await holdFiles(page, ENGINE);
  await page.goto(ARTICLE, { waitUntil: 'commit' });
  await expectStep(page, 'start.1');
  await page.keyboard.press('End');
  await expect(passage(page, 'delete-owner.1')).toHaveAttribute('aria-current', 'true');
  await expect(passage(page, 'owners.1')).toHaveCount(0);
  await byId(page, 'guess/option/same').click();
  release();
  await expectStep(page, 'delete-owner.2');
  await expect(byId(page, 'guess/result')).toContainText('3 new Pods');
  await page.keyboard.press('Tab');
  await expectStep(page, 'owners.1');

  await byId(page, 'reader/live').click();
  await expect(byId(page, 'lecture/return')).toContainText('Back to the article');
  await expect(byId(page, 'reader/tried')).toContainText('Follow the owners');
  await expect(byId(page, 'region/terminal')).toContainText('$ kubectl describe pod web-');
  await expect(byId(page, 'region/terminal')).not.toContainText('ReplicaSet/web-');
  await page.keyboard.press('Enter');
  await expect(byId(page, 'region/terminal')).toContainText('ReplicaSet/web-');
  await page.goBack();
  await expectStep(page, 'owners.1');
  await chooseEntry(page, 'present/screen');
  await expect(byId(page, 'lecture')).toHaveAttribute('data-step', 'owners.1');
  await page.keyboard.press('PageDown');
  await expect(byId(page, 'lecture')).toHaveAttribute('data-step', 'scale.1');
  await byId(page, 'lecture/read').click();
  await expectStep(page, 'scale.1');
  await expect(page).toHaveURL(/read=1&step=scale/);
  await byId(page, 'button/language').click();
  await byId(page, 'language/ko').click();
  await expect(byId(page, 'reader/replay')).toHaveText('다시 재생');
  await expectStep(page, 'scale.1');

  await page.goto(`${ARTICLE}&step=wrong-kind`);
  await expectStep(page, 'wrong-kind.1');
  await byId(page, 'reader/live').click();
  await byId(page, 'reader/tried').locator('[data-id^="guess/option/"]').first().click();
  await expect(byId(page, 'guess/result')).toBeFocused();
  await byId(page, 'lecture/return').click();
  await expectStep(page, 'wrong-kind.2');

  await page.goto(`${ARTICLE}&step=recap`);
  await expect(byId(page, 'course/next')).toBeVisible();
  await expect
    .poll(() => progress(page))
    .toMatchObject({
      seen: ['lecture/chapter-controllers'],
      guesses: { 'lecture/chapter-controllers.delete-owner': { chosen: 'same', result: 'new' } },
    });

  // The next page finds the lecture's cluster open, and returns to the user's behind the course.
  await page.goto(`${ARTICLE}&step=number`);
  await expectStep(page, 'number.1');
  await byId(page, 'button/lessons-page').click();
  await expect(byId(page, 'course/start')).toBeVisible();
  await page.evaluate(() => window.kubarium.ready);
  await expect(byId(page, 'course/start')).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem('kubarium.details'))).toBe('0');
});

test('the task at the start of an article is done in the picture, and leads to the next passage', async ({
  page,
}) => {
  // The button can be pressed before the picture has asked for its slide.
  const releasePicture = await holdFiles(page, /assets\/LivePicture-.*\.js/);
  const releaseButton = await holdFiles(page, /assets\/tryPassage-.*\.js/);
  await page.goto('/?lecture=chapter-why&read=1&lang=en', { waitUntil: 'commit' });
  await byId(page, 'reader/try').click();
  // The press still means its own passage if another is selected while its code loads.
  await passage(page, 'start.1').focus();
  await expect(passage(page, 'start.1')).toHaveAttribute('aria-current', 'true');
  releaseButton();
  await page.waitForFunction(() => document.documentElement.matches(':active-view-transition'));
  releasePicture();
  await expect(byId(page, 'reader/tried')).toContainText('Press the + button');
  await expect(byId(page, 'reader/continue')).toHaveCount(0);
  await byId(page, 'action/scale/up').click();
  await expect(byId(page, 'reader/tried')).toContainText('You changed one number');
  await byId(page, 'reader/continue').click();
  await expectStep(page, 'image.1');
});

test(
  'on a phone, the passage holds still while captions arrive above it',
  { tag: '@release' },
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    const release = await holdFiles(page, ENGINE);
    await page.goto('/?lecture=core-concepts&read=1&step=election&lang=en', {
      waitUntil: 'commit',
    });
    const top = async () => (await passage(page, 'election.1').boundingBox())!.y;
    const before = await top();
    release();
    await expectStep(page, 'election.1');
    await expect(passage(page, 'write.2')).not.toHaveText('…');
    await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThan(3);
    await byId(page, 'reader/enlarge').click();
    await expect(page.locator('.lecture-slide[data-upright]')).toBeVisible();
    await byId(page, 'lecture/leave').click();
    await expectStep(page, 'election.1');
  },
);
