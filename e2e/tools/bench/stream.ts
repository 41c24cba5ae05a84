// The view Application under load: `npm run bench -- stream calls`.
import { expect, test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import { callingServices } from '../../../src/tooling/testing/ownApp.ts';
import '../../tests/fixtures/kubarium.ts';
import { rounds, typical, untilIdle } from './busy.ts';
import { report } from './shared.ts';

const WORKLOADS = 25;
const REPLICAS = 8;

const service = (i: number): string => `apiVersion: v1
kind: Service
metadata: { name: app-${i} }
spec: { type: ${i === 0 ? 'NodePort' : 'ClusterIP'}, selector: { app: app-${i} }, ports: [{ port: 80 }] }
`;

/** Each workload passes a request on to the next, so that all Pods get their share. */
const workload = (i: number): string => `apiVersion: v1
kind: ConfigMap
metadata: { name: app-${i} }
data:
  default.conf: 'server { listen 80; location / { ${i + 1 < WORKLOADS ? `proxy_pass http://app-${i + 1}` : 'return 200'}; } }'
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: app-${i} }
spec:
  replicas: ${REPLICAS}
  selector: { matchLabels: { app: app-${i} } }
  template:
    metadata: { labels: { app: app-${i} } }
    spec:
      containers:
        - { name: web, image: 'nginx:1.27', volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }] }
      volumes: [{ name: site, configMap: { name: app-${i} } }]
`;

test.use({ storageState: { cookies: [], origins: [] } });

test('stream', async ({ browser, page }) => {
  const numbers = Array.from({ length: WORKLOADS }, (_, i) => i);
  await page.goto('/?lang=en&seed=1&details=0&view=application');
  await page.evaluate(
    async (manifest) => {
      await window.kubarium.ready;
      await window.kubarium.pause();
      await window.kubarium.apply(manifest);
      await window.kubarium.advance('3m');
      await window.kubarium.play(1);
    },
    [...numbers.map(service), ...numbers.map(workload)].join('---\n'),
  );
  await untilIdle(page);
  const idle = await rounds(browser, page);
  await page.locator('[data-id="users/send"]').click();
  await expect(page.locator('[data-id="users/headline"]')).toContainText('100');
  await expect(page.locator('[data-id="stream"]')).toBeVisible();
  await page.waitForTimeout(10_000);
  const more = typical(await rounds(browser, page), 0.95) - typical(idle, 0.95);
  const what = `main thread busy a frame above idle, p95, with ${WORKLOADS} workloads and ${WORKLOADS * REPLICAS} Pods under load`;
  report(figure('stream', what, more, { unit: 'ms', target: '<= 8' }));
});

test('calls', async ({ page }) => {
  await page.goto('/?lang=en&seed=1&details=0&view=application');
  await page.evaluate(async (manifest) => {
    const { kubarium } = window;
    await kubarium.ready;
    await kubarium.pause();
    await kubarium.apply(manifest);
    await kubarium.advance('1m');
    await kubarium.kubectl(
      'run load --image=fortio/fortio -- load -qps 50 -t 5m http://app-0:8080',
    );
    await kubarium.advance('15s');
  }, callingServices(10));
  const paceAt = (pace: 1 | 'max') =>
    page.evaluate(async (asked) => {
      const { kubarium } = window;
      await kubarium.play(asked);
      const [from, start] = [await kubarium.now(), performance.now()];
      await new Promise((resolve) => void setTimeout(resolve, 15_000));
      return ((await kubarium.now()) - from) / (performance.now() - start);
    }, pace);
  const what =
    'cluster time against real time, with ten stand-ins that call each other at 50 requests a second';
  report(figure('calls', `${what}, at x1`, await paceAt(1), { unit: 'x', target: '>= 0.98' }));
  report(figure('calls', `${what}, at max`, await paceAt('max'), { unit: 'x' }));
  const log = await page.evaluate(() => window.kubarium.kubectl('logs -l app=app-9 --tail=1'));
  expect(log.stdout).toContain('" 200');
});
