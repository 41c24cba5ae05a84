import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import type { ToPage, ToWorker } from '../src/protocol/messages.ts';
import { POD } from '../src/testing/HostPage.ts';
import './fixtures/kubarium.ts';
import { test } from './fixtures/test.ts';

declare global {
  interface Window {
    /** The virtual time of the newest frame in µs, and whether the worker has been sent a request. */
    seen: { now: number; request: boolean };
  }
}

/** Runs in the page before its scripts. */
function watchWorker(): void {
  window.seen = { now: 0, request: false };
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener('message', ({ data }: MessageEvent<ToPage | undefined>) => {
        if (data?.type === 'frame') window.seen.now = data.now;
      });
    }

    override postMessage(message: ToWorker | undefined, transfer?: unknown): void {
      window.seen.request ||= message?.type === 'call';
      super.postMessage(message, transfer as Transferable[]);
    }
  };
}

/** Holds back the worker's second download. Returns the function that lets it through. */
async function holdSecondDownload(page: Page): Promise<() => void> {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.addInitScript(watchWorker);
  await page.route(/assets\/questions-/, (route) => released.then(() => route.continue()));
  return release;
}

test(
  'a first visit runs before the second download, and an early Apply waits for it',
  { tag: '@walk' },
  async ({ page, editor }) => {
    const release = await holdSecondDownload(page);
    await page.goto('/');
    const first = await (await page.waitForFunction(() => window.seen.now)).jsonValue();
    await page.waitForFunction((at) => window.seen.now > at, first);
    await editor.apply.click();
    await page.waitForFunction(() => window.seen.request);
    release();
    await expect(editor.answers).toContainText(/pod\/\w+ created/);
  },
);

test('the state hash does not depend on when code arrives, or on the stored boot', async ({
  page,
  context,
}) => {
  const url = '/?scenario=mixed&paused=1&pace=max';
  const hashAfterApply = (tab: Page): Promise<string> =>
    tab.evaluate(async (manifest) => {
      await window.kubarium.apply(manifest);
      await window.kubarium.advance('30s');
      return window.kubarium.hash();
    }, JSON.stringify(POD));

  const release = await holdSecondDownload(page);
  await page.goto(url);
  const start = await (await page.waitForFunction(() => window.seen.now)).jsonValue();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.waitForFunction((end) => window.seen.now === end, start + 60e6);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const pending = hashAfterApply(page);
  await page.waitForFunction(() => window.seen.request);
  release();
  const early = await pending;

  const other = await context.newPage();
  await other.route(/assets\/booted/, (route) => route.fulfill({ body: 'a login page' }));
  await other.goto(`${url}&seed=1`);
  await other.evaluate(() => window.kubarium.ready.then(() => window.kubarium.advance('60s')));
  expect(await hashAfterApply(other)).toBe(early);
});
