import { readFileSync, rmSync, readdirSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './fixtures/test.ts';
const { ZLANG = 'ko', ZTHEME = 'light', ZFROM = '', ZTO = '' } = process.env;
test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce', idleLoads: 'none' });
for (const lang of ZLANG.split(','))
  test('walk ' + lang, async ({ page }) => {
    test.setTimeout(580000);
    await page.goto(
      `/?lecture=core-concepts&lang=${lang}&theme=${ZTHEME}&step=${ZFROM || 'start'}`,
    );
    const main = page.locator('[data-id=lecture]');
    let last = '';
    rmSync(`/tmp/s/lecture/${lang}`, { recursive: true, force: true });
    for (let n = 100; ; n++) {
      const t = Date.now();
      await expect(main).toHaveAttribute('aria-busy', 'false', { timeout: 90000 });
      if (Date.now() - t > 1500)
        console.log('slow', Date.now() - t, await main.getAttribute('data-step'));
      const step = (await main.getAttribute('data-step'))!;
      if (step === last || (ZTO && step.startsWith(ZTO + '.'))) break;
      last = step;
      if (/scale|race/.test(step)) await page.waitForTimeout(1500);
      await page.evaluate(() => document.fonts.ready);
      await page.screenshot({ path: `/tmp/s/lecture/${lang}/${n}-${step}.png` });
      await page.keyboard.press('PageDown');
    }
    const files = readdirSync(`/tmp/s/lecture/${lang}`).sort();
    await page.goto('about:blank');
    await page.setViewportSize({ width: 1944, height: 1464 });
    for (let i = 0; i * 12 < files.length; i++) {
      await page.setContent(
        '<body style="margin:0;background:#777;font-size:0">' +
          files
            .slice(i * 12, i * 12 + 12)
            .map(
              (f) =>
                `<img style="width:640px;margin:3px" src="data:image/png;base64,${readFileSync(`/tmp/s/lecture/${lang}/${f}`).toString('base64')}">`,
            )
            .join(''),
      );
      await page.screenshot({ path: `/tmp/s/lecture/sheet-${lang}-${i}.png` });
    }
  });
