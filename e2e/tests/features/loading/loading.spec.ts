import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import type { ToPage, ToWorker } from '../../../../src/protocol/messages.ts';
import { holdFiles } from '../../fixtures/holdFiles.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

declare global {
  interface Window {
    /** The virtual time of the newest frame in µs, and whether the worker has been sent a request. */
    seen: { now: number; request: boolean };
  }
}

test.use({ coldStart: true });

const POD = `apiVersion: v1
kind: Pod
metadata: { name: ubuntu }
spec: { containers: [{ name: ubuntu, image: "ubuntu:20.04" }] }
`;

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

async function holdSecondDownload(page: Page): Promise<() => void> {
  await page.addInitScript(watchWorker);
  return holdFiles(page, /assets\/questions-/);
}

test('a first visit runs before the second download, and an early Apply waits for it', async ({
  page,
  editor,
}) => {
  const release = await holdSecondDownload(page);
  await page.goto('/');
  const first = await (await page.waitForFunction(() => window.seen.now)).jsonValue();
  await page.waitForFunction((at) => window.seen.now > at, first);
  await editor.apply.click();
  await page.waitForFunction(() => window.seen.request);
  release();
  await expect(editor.answers).toContainText(/pod\/\w+ created/);
});

test("the worker's second download is requested before its first has run @release", async ({
  page,
}) => {
  const release = await holdFiles(page, /assets\/sharedFirst-/);
  const second = page.waitForRequest(/assets\/questions-/);
  await page.goto('/', { waitUntil: 'commit' });
  await second;
  release();
  await page.evaluate(() => window.kubarium.ready);
});

test('a lesson link opens before the shell has arrived, with only its own course @release', async ({
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const release = await holdFiles(page, /assets\/Shell-/);
  await page.goto('/?lang=en&lesson=first-pod');
  await page.evaluate(() => window.kubarium.ready);
  await expect(page.locator('[data-id="region/task"]')).toContainText('A container in a Pod');
  expect(requested.join().match(/course\.\w+|builtInCourses|sans-hangul/g)).toEqual([
    'course.first',
  ]);
  release();
  const { stdout } = await page.evaluate(() => window.kubarium.kubectl('get nodes'));
  expect(stdout).toContain('Ready');
});

test("a lesson's cluster is drawn before the worker's second download @release", async ({
  page,
}) => {
  const release = await holdFiles(page, /assets\/questions-/);
  await page.goto('/?lang=en&lesson=first-pod');
  await expect(page.locator('[data-actor*="cp-1"]').first()).toBeVisible();
  await expect(page.locator('[data-actor*="cp-2"]')).toHaveCount(0);
  release();
  await page.evaluate(() => window.kubarium.ready);
});

test('a linked slide has the same state hash after the rest of its chapter has run @release', async ({
  page,
}) => {
  const hashAt = async (step: string): Promise<string> => {
    await page.locator(`[data-step="${step}"][aria-busy="false"]`).waitFor();
    return page.evaluate(() => window.kubarium.hash());
  };
  await page.goto('/?lecture=core-concepts&step=election');
  const linked = await hashAt('election.1');
  await page.keyboard.press('ArrowRight');
  expect(await hashAt('election.2')).toBe(linked);
});

test("a class link's downloads do not wait for each other @release", async ({ page }) => {
  const releasePage = await holdFiles(page, /assets\/main-.*js/);
  const releaseWorker = await holdFiles(page, /assets\/runWorker-/);
  const player = page.waitForRequest(/assets\/lecturePlayer-.*js/);
  const rest = [/sharedSecond-/, /booted\.default-/].map((file) => page.waitForRequest(file));
  await page.goto('/?lecture=core-concepts', { waitUntil: 'commit' });
  await player;
  releasePage();
  await Promise.all(rest);
  releaseWorker();
  await expect(page.locator('[data-step="start.1"][aria-busy="false"]')).toBeVisible();
});

test("the first command at the plain URL requests its files during the worker's second download @release", async ({
  page,
}) => {
  const releaseWorker = await holdFiles(page, /assets\/questions-/);
  const releaseShell = await holdFiles(page, /assets\/Shell-/);
  await page.goto('/');
  const forScript = [/Shell-/, /booted\.default-/].map((file) => page.waitForRequest(file));
  const answer = page.evaluate(() => window.kubarium.kubectl('get nodes'));
  await Promise.all(forScript);
  const screen = page.waitForRequest(/ScreenTerminal-.*js/);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await screen;
  releaseShell();
  releaseWorker();
  expect((await answer).stdout).toContain('Ready');
});

test('a slide has the same state hash with and without the stored boot @release', async ({
  page,
}) => {
  const hashAtSlide = async (): Promise<string> => {
    await page.goto('/?lecture=core-concepts&step=election');
    await page.locator('[data-step="election.1"][aria-busy="false"]').waitFor();
    return page.evaluate(() => window.kubarium.hash());
  };
  const stored = await hashAtSlide();
  await page.route(/assets\/booted/, (route) => route.fulfill({ body: 'a login page' }));
  expect(await hashAtSlide()).toBe(stored);
});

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
    }, POD);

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
