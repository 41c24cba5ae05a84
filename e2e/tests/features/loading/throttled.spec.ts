import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { choosePace } from '../../fixtures/places.ts';

test.use({ idleLoads: 'all', waitsForPage: false, coldStart: true });

/** How much slower the page's main thread runs. */
const THROTTLING = 6;

/** What the page noted between its worker and itself. */
interface Flow {
  /** Frames that the page has not yet reported as drawn, and the most there ever were. */
  open: number;
  most: number;
  frames: number;
  /** Virtual time of the newest frame, µs, and when each frame came, ms. */
  now: number;
  pace: unknown;
  readonly came: number[];
  /** Frames that came between each press and its handling. */
  readonly overtook: number[];
}

declare global {
  interface Window {
    flow: Flow;
  }
}

/** Runs in the page before its scripts: listens between the worker and the session. */
function listen(): void {
  const flow: Flow = { open: 0, most: 0, frames: 0, now: 0, pace: '', came: [], overtook: [] };
  window.flow = flow;
  const Real = window.Worker;
  window.Worker = class extends Real {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener('message', ({ data }) => {
        if (data.type !== 'frame') return;
        flow.frames++;
        flow.most = Math.max(flow.most, ++flow.open);
        flow.now = data.now;
        flow.pace = data.pace;
        flow.came.push(performance.now());
      });
    }
    override postMessage(...args: unknown[]): void {
      if ((args[0] as { type?: string }).type === 'drawn') flow.open--;
      super.postMessage(...(args as Parameters<Worker['postMessage']>));
    }
  };
  window.addEventListener(
    'pointerdown',
    (e) => flow.overtook.push(flow.came.filter((at) => at > e.timeStamp).length),
    true,
  );
}

const DEPLOYMENTS = [1, 2, 3, 4]
  .map(
    (i) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web-${i} }
spec:
  replicas: 3
  selector: { matchLabels: { app: web-${i} } }
  template:
    metadata: { labels: { app: web-${i} } }
    spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`,
  )
  .join('---\n');

/** Waits until the page has received `count` more frames. */
async function frames(page: Page, count: number): Promise<void> {
  const from = await page.evaluate(() => window.flow.frames);
  await page.waitForFunction((n) => window.flow.frames >= n, from + count);
}

test('a slow page gets one picture at a time, and its clicks come between them @release', async ({
  page,
  cluster,
}) => {
  await page.addInitScript(listen);
  await page.goto('/?lang=en&seed=7&paused=1&pace=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.evaluate((yaml) => window.kubarium.apply(yaml), DEPLOYMENTS);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: THROTTLING });
  await choosePace(page, 'max');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  for (const node of ['worker-1', 'worker-2', 'worker-3']) {
    await frames(page, 3);
    await cluster.node(node).getByRole('button').first().click();
    const inspector = page.getByRole('region', { name: 'Inspector' });
    await expect(inspector.getByRole('heading', { name: node })).toBeVisible();
  }
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const stands = await page.evaluate(() => window.kubarium.now());
  await choosePace(page, 1);
  await page.waitForFunction(() => window.flow.pace === 1);
  const flow = await page.evaluate(() => window.flow);
  expect(flow.most).toBe(1);
  expect(Math.max(...flow.overtook)).toBeLessThanOrEqual(1);
  expect(flow.frames).toBeGreaterThan(9);
  expect(flow.now / 1000).toBe(stands);
});
