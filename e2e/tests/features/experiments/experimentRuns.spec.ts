import { expect } from '@playwright/test';
import type { ToPage } from '../../../../src/protocol/messages.ts';
import { NETWORK_ERRORS } from '../../fixtures/guardedTest.ts';
import { loadEngine } from '../../fixtures/loadEngine.ts';
import { test } from '../../fixtures/test.ts';

const OUTCOME = /\d+ of \d+ requests failed/;
const SLOW = { timeout: 60_000 };

/** Runs in the page before its scripts: notes the state hash at the end of each drawn run. */
function noteHashes(): void {
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
        const hash = data.type === 'done' && (data.value as { hash?: string } | undefined)?.hash;
        if (hash) document.body.dataset['hash'] = hash;
      });
    }
  };
}

test('an experiment ends in the same state in the browser as in Node', async ({ page }) => {
  test.setTimeout(180_000);
  const { outcome, hash } = await (await loadEngine()).endOfExperiment('deploy');
  await page.addInitScript(noteHashes);
  await page.goto('?experiment=deploy&lang=en');
  await expect(page.locator('body')).toHaveAttribute('data-hash', hash, SLOW);
  await expect(page.locator('.experiment')).toContainText(
    OUTCOME.exec(JSON.stringify(outcome))![0],
  );
});

test.describe('with a failing download', () => {
  test.use({ serviceWorkers: 'block', expectedErrors: NETWORK_ERRORS });

  test('an experiment says so, and runs on a new worker when it is retried @release', async ({
    page,
  }) => {
    test.slow();
    const code = /assets\/questions-/;
    await page.route(code, (route) => route.abort());
    await page.goto('?experiment=deploy&lang=en');
    await expect(page.locator('.experiment')).toContainText('could not be downloaded', SLOW);
    await page.unroute(code);
    await page.locator('[data-id="experiment/retry"]').click();
    await expect(page.locator('.experiment')).toContainText(OUTCOME, SLOW);
    await expect.poll(() => page.workers().length).toBe(1);
  });
});
