// The screenshots in src/docs/pictures: `npm run build && npm run shots -- -g manual`.
import { writeFileSync } from 'node:fs';
import type { Page, ViewportSize } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { chooseEntry } from '../../tests/fixtures/places.ts';

interface Picture {
  /** The parameters and steps of a setup link. */
  readonly link: string;
  readonly hasKorean?: boolean;
  /** The picture is the smallest box around the elements that these selectors find first. */
  readonly parts: readonly string[];
  /** Room around that box, in pixels. */
  readonly margin?: number;
  /** A smaller window, for parts that would otherwise be too wide to read. */
  readonly viewport?: ViewportSize;
  readonly act?: (page: Page) => Promise<unknown>;
}

/** Time for drawings and transitions to finish. */
const SETTLE_MS = 2000;

/** The manual's column is 760 px wide, so this keeps text at 70% of its size or more. */
const WIDEST_CROP = 1085;
/** One and a half columns, which is sharp enough on dense screens. */
const FILE_WIDTH = 1140;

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
    await chooseEntry(page, 'share/slide');
    await expect(page.locator('[data-id="recording/slide"] img')).toHaveCount(++count);
  };
  await addSlide();
  await byId(page, 'tab/application').click();
  await page.waitForTimeout(SETTLE_MS);
  await addSlide();
  await rollOut(page);
  await addSlide();
}

/** Returns the steps of a link that runs each line and lets the cluster settle. */
const stepsOf = (...lines: string[]): string =>
  `#${lines.map((line) => `do=${encodeURIComponent(line)}&wait=20s`).join('&')}`;
const publish = (version: number): string =>
  `printf 'FROM nginx:1.27\\nENV VERSION=${version}\\n' > Dockerfile && docker build --push -t team/web:v1 .`;

const TWO_PUSHES = stepsOf(
  publish(1),
  'kubectl create deployment web --image=team/web:v1 --replicas=2',
  publish(2),
  'kubectl scale deployment web --replicas=5',
);
const ROLLOUT = '#template=rollout&do=kubectl+expose+deployment+shop+--port=80&wait=40s';
const SHOP = '#template=shop&wait=90s';
const SERVICE =
  '#template=service&do=kubectl+run+client+--image=nicolaka/netshoot+--+sleep+infinity&wait=60s';
const DEPLOYMENT = '#template=deployment&wait=20s';

const SMALL = { width: 1080, height: 760 };
const NAMESPACE = { parts: ['.dg-frame'], margin: 12 };

const PICTURES: Readonly<Record<string, Picture>> = {
  screen: {
    link: `scenario=mixed${DEPLOYMENT}`,
    hasKorean: true,
    parts: ['body'],
    viewport: SMALL,
  },
  cluster: {
    link: `embed=map&figure=1&scenario=mixed${DEPLOYMENT}`,
    hasKorean: true,
    parts: ['body'],
    viewport: { width: 900, height: 580 },
  },
  application: { link: `view=application${SHOP}`, hasKorean: true, ...NAMESPACE, act: sendRequest },
  overview: {
    link: 'view=application#template=cinema&wait=60s',
    hasKorean: true,
    parts: ['.application-body'],
    viewport: { width: 1440, height: 740 },
  },
  pod: {
    link: `view=application&show=Pod/bookshop/web${SHOP}`,
    hasKorean: true,
    parts: ['.inside-wired'],
    margin: 6,
    viewport: { width: 1280, height: 760 },
  },
  image: {
    link: `view=application&show=image&subject=Deployment/default/web${TWO_PUSHES}`,
    parts: ['.application-body'],
  },
  gateway: { link: 'view=application#template=gateway-canary&wait=60s', ...NAMESPACE },
  scheduling: {
    link: 'lecture=core-concepts&step=schedule.3',
    hasKorean: true,
    parts: ['.slide-picture'],
    margin: 8,
    viewport: SMALL,
    act: showSchedulingSlide,
  },
  traffic: {
    link: `view=traffic${SERVICE}`,
    hasKorean: true,
    parts: ['.traffic-stage'],
    viewport: { width: 1280, height: 760 },
    act: sendToService,
  },
  'control-plane': { link: `panel=controlplane${DEPLOYMENT}`, hasKorean: true, parts: ['.cplane'] },
  nodes: {
    link: `scenario=mixed${DEPLOYMENT}`,
    parts: ['.node-editor'],
    act: (page) => byId(page, 'button/edit-node/worker-2').click(),
  },
  lessons: {
    link: 'panel=lessons',
    hasKorean: true,
    parts: ['.course-layout'],
    viewport: { width: 1080, height: 720 },
  },
  reader: {
    link: 'lecture=chapter-controllers&read=1&step=replace',
    hasKorean: true,
    parts: ['body'],
    viewport: { width: 1080, height: 680 },
    act: (page) =>
      page.locator('.reader-picture[data-step^="replace"][aria-busy="false"]').waitFor(),
  },
  slides: {
    link: `scenario=mixed${ROLLOUT}`,
    hasKorean: true,
    parts: ['.map-area', '.recorded-strip'],
    viewport: SMALL,
    act: recordRollout,
  },
};

async function cropOf(page: Page, { parts, margin = 0 }: Picture) {
  const boxes = await Promise.all(
    parts.map(async (part) => (await page.locator(`${part}:visible`).first().boundingBox())!),
  );
  const x = Math.min(...boxes.map((box) => box.x)) - margin;
  const y = Math.min(...boxes.map((box) => box.y)) - margin;
  const width = Math.max(...boxes.map((box) => box.x + box.width)) + margin - x;
  const height = Math.max(...boxes.map((box) => box.y + box.height)) + margin - y;
  expect(width, 'the width of the picture').toBeLessThanOrEqual(WIDEST_CROP);
  return { x, y, width, height, scale: FILE_WIDTH / width };
}

test.use({ reducedMotion: 'reduce', actionTimeout: 15_000 });

for (const [name, picture] of Object.entries(PICTURES)) {
  const { link, hasKorean, viewport, act } = picture;
  for (const language of hasKorean ? ['en', 'ko'] : ['en']) {
    const file = `${name}${language === 'ko' ? '.ko' : ''}.webp`;
    test(`manual ${file}`, async ({ page }) => {
      if (viewport) await page.setViewportSize(viewport);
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
        clip: await cropOf(page, picture),
      });
      writeFileSync(new URL(`../../../src/docs/pictures/${file}`, import.meta.url), data, 'base64');
    });
  }
}
