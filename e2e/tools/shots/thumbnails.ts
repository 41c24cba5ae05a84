// The thumbnails in the recorder's list of experiments: `npm run build && npm run shots -- -g thumbnail`.
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { listedExperiments } from '../../../src/tooling/build/listedExperiments.ts';

const FOLDER = new URL('../../../src/app/page/recorder/thumbnails/', import.meta.url);

/** Twice the width of a card, px. */
const WIDTH = 400;

/** Time for a picture to be measured and laid out. */
const SETTLE_MS = 600;

// In a small window, the text and shapes are large compared with the whole picture.
test.use({
  reducedMotion: 'reduce',
  viewport: { width: 1180, height: 660 },
  serviceWorkers: 'block',
});

for (const { id } of listedExperiments()) {
  test(`thumbnail ${id}`, async ({ page }) => {
    const browser = await page.context().newCDPSession(page);
    await page.goto(`/?experiment=${id}&lang=en&theme=light`);
    for (const language of ['en', 'ko']) {
      if (language !== 'en') {
        await page.locator('[data-id="button/language"]').click();
        await page.locator(`[data-id="language/${language}"]`).click();
        await page.locator(`html[lang=${language}]`).waitFor();
      }
      await page.locator('.experiment[aria-busy=false]').waitFor();
      await expect(page.locator('.skeleton:visible, .experiment [role=alert]')).toHaveCount(0);
      await page.waitForTimeout(SETTLE_MS);
      const box = (await page.locator('.experiment-picture').boundingBox())!;
      const { data } = await browser.send('Page.captureScreenshot', {
        format: 'webp',
        quality: 70,
        clip: { ...box, scale: WIDTH / box.width },
      });
      writeFileSync(new URL(`${id}.${language}.webp`, FOLDER), data, 'base64');
    }
  });
}
