// Main-thread CPU of the view Application while workloads with policies start: `npm run bench -- policy-page`.
import type { Browser } from '@playwright/test';
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { chainedWorkloads } from '../../../src/tooling/testing/chainedWorkloads.ts';
import '../../tests/fixtures/kubarium.ts';
import { report } from './shared.ts';

const ROUNDS = 3;

/** Returns the CPU seconds of a new page's main thread, from Apply until all Pods are ready and drawn. */
async function measure(browser: Browser, workloads: number): Promise<number> {
  const page = await browser.newPage();
  await page.goto('/?lang=en&seed=1&details=0&view=application');
  await page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.shown()));
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpu = async (): Promise<number> =>
    (await cdp.send('Performance.getMetrics')).metrics.find((m) => m.name === 'ThreadTime')!.value;
  const before = await cpu();
  await page.evaluate(
    async (manifest) => {
      await window.kubarium.pause();
      await window.kubarium.apply(manifest);
      await window.kubarium.play(10);
      await window.kubarium.kubectl('wait deploy --all --for=condition=Available --timeout=10m');
      await window.kubarium.pause();
    },
    chainedWorkloads(workloads)
      .map(({ body }) => JSON.stringify(body))
      .join('\n---\n'),
  );
  await page.evaluate(() => window.kubarium.shown());
  const seconds = (await cpu()) - before;
  await page.close();
  return seconds;
}

test('policy-page', async ({ browser }) => {
  const rounds: (readonly [number, number])[] = [];
  for (let i = 0; i < ROUNDS; i++)
    rounds.push([await measure(browser, 15), await measure(browser, 150)]);
  const what = `main thread until 150 workloads with policies are ready against 15, median of ${ROUNDS}`;
  const growth = median(rounds.map(([few, many]) => many / few));
  report(figure('policy-page', what, growth, { unit: 'x', target: '<= 12' }));
  report(figure('policy-page', 'CPU for 15', median(rounds.map((r) => r[0])), { unit: 's' }));
  report(figure('policy-page', 'CPU for 150', median(rounds.map((r) => r[1])), { unit: 's' }));
});
