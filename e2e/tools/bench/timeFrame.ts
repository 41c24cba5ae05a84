// Main-thread time of the Over time picture while it grows: `npm run bench -- time-frame`.
import { expect, test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import { rounds, typical, untilIdle } from './busy.ts';
import { report } from './shared.ts';

const LOAD_SECONDS = 120;

/** Its rollout replaces one Pod at a time, so the picture keeps changing. */
const manifest = (replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: ${replicas}
  minReadySeconds: ${Math.ceil(LOAD_SECONDS / replicas) + 3}
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;

for (const [pods, rate] of [
  [4, 20],
  [200, 300],
] as const) {
  test(`time-frame ${pods}`, async ({ browser, page }) => {
    await page.goto(
      '/?lang=en&seed=1&details=0&view=application&show=time&subject=Deployment/default/web',
    );
    await page.evaluate(
      async ([text, perSecond, seconds]) => {
        const { kubarium } = window;
        await kubarium.ready;
        await kubarium.pause();
        await kubarium.apply(text);
        await kubarium.advance('2m');
        await kubarium.kubectl(
          `run load --image=fortio/fortio -- load -qps ${perSecond} -t 10m -keepalive=false http://web`,
        );
        await kubarium.kubectl('rollout restart deployment/web');
        await kubarium.advance(`${seconds}s`);
      },
      [manifest(pods), rate, LOAD_SECONDS] as const,
    );
    await untilIdle(page);
    const picture = page.locator('[aria-busy="false"] .time-picture');
    await picture.getByText('now', { exact: true }).waitFor({ timeout: 200_000 });
    const before = await picture.innerHTML();
    await page.evaluate(() => window.kubarium.play(1));
    const playing = await rounds(browser, page);
    expect(await picture.innerHTML()).not.toBe(before);
    const what = `main thread busy a frame, p95, in Over time with ${pods} Pods and ${rate * LOAD_SECONDS} requests`;
    report(figure('time-frame', what, typical(playing, 0.95), { unit: 'ms', target: '<= 8' }));
  });
}
