import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { holdFiles } from '../../fixtures/holdFiles.ts';
import { choosePace, openPlace } from '../../fixtures/places.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test as diskTest } from '../../fixtures/diskTest.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function kubectl(page: Page, line: string): Promise<string> {
  return (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout;
}

test('Start, Next and Continue lead through a chapter, and keep the user’s cluster', async ({
  page,
}) => {
  test.slow();
  const strip = new TaskStrip(page);
  const next = byId(page, 'course/next');
  const secondTask = strip.region.locator('[data-id^="task/first-pod."]').nth(1);
  await page.goto('/?lang=ko&theme=dark&scenario=small&pace=10');
  await kubectl(page, 'create configmap mine');
  await openPlace(page, 'lessons');
  await byId(page, 'course/start').click();
  for (let question = 0; question < 2; question++) await byId(page, 'guess/skip').click();
  await expect(next).toContainText('다음 · 예측');
  await next.click();

  await expect(page).toHaveURL(/experiment=one-machine&predict=1&lang=ko&theme=dark/);
  await page.locator('[data-id^="guess/option/"]').first().click();
  await next.click();

  await strip.expectPhase('open');
  await expect(byId(page, 'course/bar').getByRole('link', { name: /완료/ })).toHaveCount(2);
  await choosePace(page, 10);
  await strip.solve();
  await strip.press('continue');
  await strip.press('leave');
  await expect.poll(() => kubectl(page, 'get configmaps')).toContain('mine');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await openPlace(page, 'lessons');
  await byId(page, 'course/start').click();
  await expect(secondTask).toHaveAttribute('aria-current', 'true');
});

diskTest(
  'an unfinished lesson goes on after another lesson, and after the browser was closed',
  async ({ page, editor, openBrowser }) => {
    const strip = new TaskStrip(page);
    const openByDot = async (id: string) => {
      await page.locator(`.course-bar-dots a[href*="lesson=${id}"]`).click();
      await expect(page.locator(`[data-id^="task/${id}."][aria-current="true"]`)).toBeVisible();
    };
    await page.goto('/?lang=en&pace=1');
    await kubectl(page, 'create configmap mine');
    await openPlace(page, 'lessons');
    await page.locator('a[href*="lesson=first-deployment"]').first().click();
    await strip.expectPhase('open');
    await kubectl(page, 'create configmap work');
    await editor.paste('# my notes');
    await openByDot('first-pod');
    expect(await kubectl(page, 'get configmaps')).not.toContain('work');
    await openByDot('first-deployment');
    expect(await kubectl(page, 'get configmaps')).toContain('work');
    await expect(editor.region).toContainText('my notes');
    await strip.expectPhase('open');

    await kubectl(page, 'create configmap more');
    await page.evaluate(() => window.kubarium.keep());
    const later = await openBrowser('restarted');
    await later.goto('/?lang=en&lesson=first-pod&pace=1');
    await new TaskStrip(later).expectPhase('open');
    await later.locator('.course-bar-dots a[href*="lesson=first-deployment"]').click();
    await expect(later.getByText('my notes').first()).toBeVisible();
    expect(await kubectl(later, 'get configmaps')).toMatch(/more[^]*work/);

    // The first visit has the user's own cluster, so it opens again, with an outdated attempt.
    await kubectl(later, 'create configmap last');
    await new TaskStrip(later).press('leave');
    await expect.poll(() => kubectl(later, 'get configmaps')).not.toContain('last');
    await later.evaluate(() => window.kubarium.keep());
    const last = await openBrowser('restarted');
    await last.goto('/?lang=en');
    await new TaskStrip(last).expectPhase('open');
    expect(await kubectl(last, 'get configmaps')).toMatch(/last[^]*more/);
    await new TaskStrip(last).press('leave');
    await expect.poll(() => kubectl(last, 'get configmaps')).toContain('mine');
  },
);

test('an embedded lesson leads to the next one in the same embed @release', async ({ page }) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&embed=lesson&lesson=first-pod&pace=10');
  await strip.play('first-pod', () => expect(byId(page, 'course/background')).toHaveCount(0));
  await strip.press('next');
  await expect(byId(page, 'task/first-deployment.apply')).toHaveAttribute('aria-current', 'true');
  await expect(page).toHaveURL(/embed=lesson/);
});

test('a task’s picture that arrives late leaves a menu open @release', async ({ page }) => {
  const strip = new TaskStrip(page);
  const release = await holdFiles(page, /SubviewFrame-/);
  await page.goto('/?lang=en&embed=lesson&lesson=first-pod&pace=10');
  await strip.solve();
  await strip.expectPhase('done');
  await strip.press('continue');
  await strip.press('menu');
  await expect(page.getByRole('menu')).toBeFocused();
  await expect(byId(page, 'region/pod')).toHaveCount(0);
  release();
  await expect(byId(page, 'region/pod')).toBeVisible();
  await expect(page.getByRole('menu')).toBeFocused();
});

test('Back returns from the background to the work in a lesson, and a link does not move the place @release', async ({
  page,
  editor,
}) => {
  test.slow();
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&lesson=first-deployment&pace=10');
  await strip.expectPhase('open');
  await kubectl(page, 'create configmap work');
  await editor.paste('# my notes');
  for (const goBack of [() => page.goBack(), () => byId(page, 'course/return').click()]) {
    await byId(page, 'course/background').click();
    await expect(page).toHaveURL(/lecture=chapter-why&read=1/);
    await expect(byId(page, 'reader/live')).toBeEnabled();
    await page.evaluate(() => window.kubarium.keep());
    await goBack();
    await strip.expectPhase('open');
    expect(await kubectl(page, 'get configmaps')).toContain('work');
    await expect(editor.region).toContainText('my notes');
  }
  await byId(page, 'button/lessons-page').click();
  await expect(byId(page, 'course/start')).toHaveText('Start');
  await strip.press('first-repair');
  await expect(byId(page, 'hidden/bar')).toBeVisible();
  await expect(byId(page, 'course/background')).toHaveCount(0);
  await byId(page, 'course/skip').click();
  await expect(page).toHaveURL(/chapter=pods/);
});
