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

async function rollOut(page: Page): Promise<void> {
  await page.waitForTimeout(SETTLE_MS);
  await page.evaluate(() => window.kubarium.kubectl('set image deployment/shop shop=nginx:1.28'));
  await page.evaluate(() => window.kubarium.advance('1s'));
  await byId(page, 'rollout').waitFor();
  await page.evaluate(() => window.kubarium.advance('3s'));
  await page.waitForTimeout(SETTLE_MS);
}

async function sendToService(page: Page): Promise<void> {
  await byId(page, 'button/send-dozen').click();
  await page.waitForTimeout(2 * SETTLE_MS);
}

async function showSchedulingSlide(page: Page): Promise<void> {
  await expect(page.locator('[data-step="schedule.3"][aria-busy="false"]')).toBeVisible();
  // The bar appears whenever the mouse moves.
  await page.locator('.presenter-bar').evaluate((bar) => (bar.style.visibility = 'hidden'));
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
  await rollOut(page);
  await addSlide();
}

const ROLLOUT = '#template=rollout&do=kubectl+expose+deployment+shop+--port=80&wait=40s';
const LOAD = `kubectl run load --image=busybox:1.28 -- sh -c 'while sleep 0.01; do wget -qO- php-apache; done'`;
const SHOP = '#template=shop&wait=90s';
const SERVICE =
  '#template=service&do=kubectl+run+client+--image=nicolaka/netshoot+--+sleep+infinity&wait=60s';
const DEPLOYMENT = '#template=deployment&wait=20s';

const PICTURES: Readonly<Record<string, Picture>> = {
  cluster: { link: `scenario=mixed${DEPLOYMENT}`, hasKorean: true },
  application: { link: `view=application${SHOP}`, act: sendRequest },
  pod: { link: `view=application&show=Pod/bookshop/web${SHOP}` },
  connectivity: { link: `view=application&show=matrix${SHOP}` },
  gateway: { link: 'view=application#template=gateway-canary&wait=60s' },
  autoscaling: {
    link: `view=application#template=autoscaling&wait=1m&do=${encodeURIComponent(LOAD)}&wait=3m`,
  },
  rollout: { link: `view=application${ROLLOUT}`, act: rollOut },
  scheduling: {
    link: 'lecture=core-concepts&step=schedule.3',
    hasKorean: true,
    act: showSchedulingSlide,
  },
  traffic: { link: `view=traffic${SERVICE}`, hasKorean: true, act: sendToService },
  race: {
    link: `view=traffic&tab=race${SERVICE}`,
    hasKorean: true,
    act: (page) => page.getByRole('slider', { name: 'Service' }).fill('30000'),
  },
  'control-plane': { link: `panel=controlplane${DEPLOYMENT}` },
  nodes: {
    link: `scenario=mixed${DEPLOYMENT}`,
    act: (page) => byId(page, 'button/edit-node/worker-2').click(),
  },
  lessons: { link: 'panel=lessons', hasKorean: true },
  slides: { link: `scenario=mixed${ROLLOUT}`, hasKorean: true, act: recordRollout },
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
      await expect(page.locator('.skeleton:visible')).toHaveCount(0);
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
