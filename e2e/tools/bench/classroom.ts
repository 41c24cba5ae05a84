// A first visit over a slow link: `npm run bench -- classroom`.
import type { Browser } from '@playwright/test';
import { test } from '@playwright/test';
import type { ToPage } from '../../../src/protocol/messages.ts';
import { markReady } from './shared.ts';
import type { SlowServer } from './slowLink.ts';
import { measureByTurns } from './slowRounds.ts';

const FIGURES = {
  map: 'the map appears',
  ready: 'the cluster runs',
  ticks: 'the page has drawn the cluster, and its clock has moved on',
  bytes: 'transferred until the cluster runs',
  applied: 'Apply, clicked as soon as the map appears, has created the Pod',
};

type Figures = Record<keyof typeof FIGURES, number>;

/** Runs in the page before its scripts: marks the moments of `FIGURES`. */
function markMoments(applies: boolean): void {
  const mark = (name: string): boolean =>
    performance.getEntriesByName(name).length === 0 && Boolean(performance.mark(name));
  new MutationObserver(() => {
    if (document.querySelector('[data-part]') && mark('map') && applies) {
      const buttons = [...document.querySelectorAll('button')];
      buttons.find((button) => /^(Apply|적용)/.test(button.textContent.trim()))!.click();
    }
    if (applies && /pod\/\w+ created/.test(document.body?.textContent ?? '')) mark('applied');
  }).observe(document, { childList: true, subtree: true });
  let firstFrameAt: number | undefined;
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      // The worker sends a frame only after the page has drawn the one before.
      this.addEventListener('message', ({ data }: MessageEvent<ToPage | undefined>) => {
        if (data?.type === 'frame' && data.now > (firstFrameAt ??= data.now)) mark('ticks');
      });
    }
  };
}

/** Opens the plain URL without any cache. Returns the marks up to `last`, and the start of navigation. */
async function visit(browser: Browser, url: string, locale: string, last: 'ticks' | 'applied') {
  const context = await browser.newContext({ locale });
  const page = await context.newPage();
  await page.addInitScript(markReady);
  await page.addInitScript(markMoments, last === 'applied');
  // Captions do not wait for a reader.
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"none"}'));
  await page.goto(url);
  await page.waitForFunction(
    (names) => names.every((name) => performance.getEntriesByName(name).length > 0),
    ['map', 'ready', last],
    { polling: 250, timeout: 60_000 },
  );
  const { origin, marks } = await page.evaluate(() => ({
    origin: performance.timeOrigin,
    marks: performance.getEntriesByType('mark').map((m) => [m.name, m.startTime] as const),
  }));
  await context.close();
  return { origin, marks: Object.fromEntries(marks) as Figures };
}

async function measure(browser: Browser, server: SlowServer, locale: string): Promise<Figures> {
  const { origin, marks } = await visit(browser, server.url, locale, 'ticks');
  const { applied } = (await visit(browser, server.url, locale, 'applied')).marks;
  return { ...marks, applied, bytes: server.bytesBetween(origin, origin + marks.ready) / 1000 };
}

for (const locale of ['en-US', 'ko-KR']) {
  test(`classroom ${locale}`, async ({ browser }) => {
    test.slow();
    await measureByTurns('classroom', locale, FIGURES, (server) =>
      measure(browser, server, locale),
    );
  });
}
