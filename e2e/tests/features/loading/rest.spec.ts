import { expect } from '@playwright/test';
import type { ToPainter } from '../../../../src/app/panels/canvas/flying/ToPainter.ts';
import type { ToPage, ToWorker } from '../../../../src/protocol/messages.ts';
import { test } from '../../fixtures/test.ts';

declare global {
  interface Window {
    /** What the page has told its workers, and the background messages that it has received. */
    told: { isUnseen?: boolean; marks: number; emptyChanges: number; rows: number };
  }
}

/** Runs in the page before its scripts. */
function watchWorkers(): void {
  const told: Window['told'] = (window.told = { marks: 0, emptyChanges: 0, rows: 0 });
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener('message', ({ data }: MessageEvent<ToPage | undefined>) => {
        if (data?.type === 'frame' && told.emptyChanges > 0) told.rows += data.trace.length;
      });
    }

    override postMessage(message: ToWorker | ToPainter, transfer?: unknown): void {
      if ('type' in message && message.type === 'traffic') told.isUnseen = message.isUnseen!;
      if ('say' in message && message.say === 'change') {
        told.marks += message.more.length;
        if (message.more.length + message.gone.length === 0) told.emptyChanges++;
      }
      super.postMessage(message, transfer as Transferable[]);
    }
  };
}

test('routine work is neither painted nor sent at the full rate, until Details shows it', async ({
  page,
}) => {
  await page.addInitScript(watchWorkers);
  await page.goto('/');
  await page.waitForFunction(() => window.told.rows > 100);
  // The painter's one message has the clock of its animations.
  expect(await page.evaluate(() => window.told)).toMatchObject({
    isUnseen: true,
    marks: 0,
    emptyChanges: 1,
  });
  const details = page.getByRole('switch', { name: 'Details' });
  await details.click();
  await page.waitForFunction(() => !window.told.isUnseen && window.told.marks > 0);
  await details.click();
  await page.waitForFunction(() => window.told.isUnseen);
});

test.describe('with the downloads of an idle page', () => {
  test.use({ idleLoads: 'all', coldStart: true });

  test('no stylesheet is linked twice', async ({ page }) => {
    await page.goto('/?lang=en&lesson=pod-network');
    // The service worker is registered after the last download.
    const urls = await page.evaluate(async () => {
      await navigator.serviceWorker.ready;
      return [...document.styleSheets].flatMap(({ href }) => href ?? []);
    });
    expect(urls.length).toBeGreaterThan(1);
    expect(urls).toEqual([...new Set(urls)]);
  });
});
