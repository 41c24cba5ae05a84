// The screenshots in src/docs/pictures: `npm run build && npm run shots -- -g manual`.
import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, test } from '@playwright/test';

interface Picture {
  /** The parameters and steps of a setup link. */
  readonly link: string;
  readonly hasKorean?: boolean;
  readonly act?: (page: Page) => Promise<unknown>;
}

/** Time for drawings and transitions to finish. */
const SETTLE_MS = 2000;

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`).first();

async function sendRequest(page: Page): Promise<void> {
  await byId(page, 'browser/address').fill('books.example.com/books/');
  await page.keyboard.press('Enter');
  await byId(page, 'stop/5').click();
}

async function recordRollout(page: Page): Promise<void> {
  let count = 0;
  const addSlide = async (): Promise<void> => {
    await page
      .getByRole('button', { name: /Add as a slide|슬라이드로 추가/ })
      .first()
      .click();
    await expect(byId(page, 'recording/slide')).toBeVisible();
    await expect(page.locator('[data-id="recording/slide"] img')).toHaveCount(++count);
  };
  await addSlide();
  await byId(page, 'tab/application').click();
  await page.waitForTimeout(SETTLE_MS);
  await addSlide();
  await page.evaluate(() => window.kubarium.kubectl('set image deployment/web *=nginx:1.28'));
  await page.evaluate(() => window.kubarium.advance('6s'));
  await page.waitForTimeout(SETTLE_MS);
  await addSlide();
}

const SHOP = '#template=shop&wait=90s';
const SERVICE = '#template=service&wait=20s';
const DEPLOYMENT = '#template=deployment&wait=20s';

const PICTURES: Readonly<Record<string, Picture>> = {
  cluster: { link: `scenario=mixed${DEPLOYMENT}`, hasKorean: true },
  application: { link: `view=application${SHOP}`, act: sendRequest },
  pod: { link: `view=application&show=Pod/bookshop/web${SHOP}` },
  connectivity: { link: `view=application&show=matrix${SHOP}` },
  gateway: { link: 'view=application#template=gateway-canary&wait=60s' },
  autoscaling: { link: 'view=application#template=metrics-server&template=autoscaling&wait=3m' },
  rollout: { link: 'embed=rollout' },
  scheduling: { link: 'lecture=core-concepts&step=pending', hasKorean: true },
  traffic: { link: `view=traffic${SERVICE}`, hasKorean: true },
  race: { link: `view=traffic&tab=race${SERVICE}`, hasKorean: true },
  'control-plane': { link: `panel=controlplane${DEPLOYMENT}` },
  nodes: { link: `scenario=mixed&select=Node/worker-2${DEPLOYMENT}` },
  lessons: { link: 'panel=lessons', hasKorean: true },
  slides: { link: 'scenario=mixed#template=rollout&wait=40s', hasKorean: true, act: recordRollout },
};

test.use({ reducedMotion: 'reduce', actionTimeout: 15_000 });

for (const [name, { link, hasKorean, act }] of Object.entries(PICTURES)) {
  for (const language of hasKorean ? ['en', 'ko'] : ['en']) {
    const file = `${name}${language === 'ko' ? '.ko' : ''}.webp`;
    test(`manual ${file}`, async ({ page }) => {
      await page.goto(`/?lang=${language}&theme=light&paused=1&details=0&${link}`);
      await page.waitForFunction(() => 'kubarium' in window);
      await page.evaluate(() => window.kubarium.ready);
      await act?.(page);
      await expect(page.locator('[aria-busy="true"]:visible, .skeleton:visible')).toHaveCount(0);
      await page.mouse.move(0, 0);
      await page.waitForTimeout(SETTLE_MS);
      const browser = await page.context().newCDPSession(page);
      const { data } = await browser.send('Page.captureScreenshot', {
        format: 'webp',
        quality: 80,
      });
      writeFileSync(new URL(`../src/docs/pictures/${file}`, import.meta.url), data, 'base64');
    });
  }
}
