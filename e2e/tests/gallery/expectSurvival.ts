import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import type { Run } from './GalleryHost.ts';

const screenOf = (page: Page) => page.evaluate(() => window.gallery.screen());
const hashOf = (page: Page) => page.evaluate(() => window.kubarium.hash());

/** Returns what the page really draws, apart from what it reports: its regions, tabs and scene. */
function landmarksOf(page: Page): Promise<readonly string[]> {
  return page
    .locator('.map-area')
    .locator('[data-id^="region/"], [role=tab][aria-selected=true], .rollout, .scene-cover')
    .evaluateAll((parts) =>
      parts.map(
        ({ dataset, role, textContent, classList }) =>
          dataset['scene'] ?? dataset['id'] ?? (role === 'tab' ? textContent : classList[0]!),
      ),
    );
}

/** Checks that an example's screen survives Back, a slide, a reload and a link. */
export async function expectSurvival({ page, name }: Run): Promise<void> {
  const [screen, landmarks, hash] = await Promise.all([
    screenOf(page),
    landmarksOf(page),
    hashOf(page),
  ]);
  const expectSame = async (after: string): Promise<void> => {
    await expect.poll(() => screenOf(page), `${name} after ${after}`).toEqual(screen);
    await expect.poll(() => landmarksOf(page), `${name} after ${after}`).toEqual(landmarks);
    await expect.poll(() => hashOf(page), `${name} after ${after}`).toBe(hash);
  };
  const link = await page.evaluate(() => window.gallery.link());

  // In the gallery every layer takes the pointer, so clicks are sent to their elements.
  await page.locator(screen['view'] ? '#tab-cluster' : '#tab-application').dispatchEvent('click');
  expect(await screenOf(page)).not.toEqual(screen);
  await page.goBack();
  await expectSame('Back');

  await page.evaluate(() => window.gallery.addSlide());
  await page.evaluate(() => window.gallery.presentSlides());
  const slide = page.locator('[data-step][aria-busy="false"]');
  await expect(slide.locator('.slide-picture'), `${name} as a slide`).not.toBeEmpty();
  await expect(slide.getByRole('alert'), `${name} as a slide`).toHaveCount(0);
  if (!screen['scene']) {
    await page.keyboard.press('Escape');
    await expect.poll(() => screenOf(page), `${name} live from its slide`).toMatchObject(screen);
  }

  await page.goto(link);
  await expectSame('a link');

  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await expectSame('a reload');
}
