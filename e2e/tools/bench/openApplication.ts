// Opening the view Application with 1,000 workloads: `npm run bench -- application-page`.
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { chainedWorkloads } from '../../../src/tooling/testing/chainedWorkloads.ts';
import '../../tests/fixtures/kubarium.ts';
import { report } from './shared.ts';

const WORKLOADS = 1000;
const ROUNDS = 5;

test('application-page', async ({ page }) => {
  test.setTimeout(600_000);
  await page.goto('/?lang=en&seed=1&details=0&paused=1&unfold=default');
  // Without Pods, the time is that of the view and not that of the scheduler.
  const objects = chainedWorkloads(WORKLOADS)
    .filter(({ body }) => body.kind !== 'NetworkPolicy')
    .map(({ body }) => JSON.stringify(body).replace('"template":', '"replicas":0,"template":'));
  await page.evaluate(async (manifest) => {
    await window.kubarium.ready;
    await window.kubarium.apply(manifest);
    await window.kubarium.shown();
  }, objects.join('\n---\n'));
  const times: number[] = [];
  while (times.length < ROUNDS) {
    await page.locator('[data-id="tab/cluster"]').click();
    const start = performance.now();
    await page.locator('[data-id="tab/application"]').click();
    await page.locator('[data-thing^="Deployment/"]').first().waitFor({ state: 'attached' });
    times.push(performance.now() - start);
  }
  const what = `from the click to the cards of 1,000 workloads, median of ${ROUNDS}`;
  report(figure('application-page', what, median(times), { unit: 'ms' }));
});
