import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

const LOAD = 'while sleep 0.01; do wget -q -O- http://php-apache; done';

async function run(page: Page, line: string): Promise<string> {
  const { stdout, stderr, exitCode } = await page.evaluate((l) => window.kubarium.kubectl(l), line);
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

const advance = (page: Page, time: string) =>
  page.evaluate((t) => window.kubarium.advance(t), time);

/** Returns the replica count after each of some intervals. */
async function replicas(page: Page, count: number, interval: string): Promise<number[]> {
  const counts: number[] = [];
  while (counts.length < count) {
    await advance(page, interval);
    counts.push(
      Number(await run(page, 'kubectl get deployment php-apache -o jsonpath={.spec.replicas}')),
    );
  }
  return counts;
}

test('the walkthrough of the autoscaler scales up, and down five minutes after the load', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await run(page, 'kubectl apply -f https://k8s.io/examples/application/php-apache.yaml');
  await run(page, 'kubectl autoscale deployment php-apache --cpu=50% --min=1 --max=10');
  await advance(page, '20s');
  await page.locator('[data-id="HorizontalPodAutoscaler/default/php-apache"]').click();
  const decision = page.getByRole('region', { name: 'Scaling decision' });
  await expect(decision).toContainText('metrics-server is not installed');
  await run(page, 'minikube addons enable metrics-server');
  await advance(page, '1m');
  expect(await run(page, 'kubectl get hpa')).toContain('cpu: 0%/50%');

  await run(
    page,
    `kubectl run load-generator --image=busybox:1.28 --restart=Never -- /bin/sh -c "${LOAD}"`,
  );
  const rising = await replicas(page, 8, '15s');
  expect(rising).toEqual(rising.toSorted((a, b) => a - b));
  expect(rising.find((count) => count > 1)).toBeLessThanOrEqual(4);
  // The load takes about 650m, which is within the tolerance for both counts.
  const peak = rising.at(-1);
  expect([6, 7]).toContain(peak);
  expect(await run(page, 'kubectl get hpa')).toMatch(/cpu: (4[5-9]|5[0-5])%\/50%/);
  await expect(decision).toContainText('÷ target 50%');
  await expect(
    page.locator('[data-id^="Pod/default/php-apache"] [style*="--cpu:"]').first(),
  ).toBeVisible();

  await run(page, 'kubectl delete pod load-generator --now --wait=false');
  expect(await replicas(page, 4, '70s')).toEqual([peak, peak, peak, peak]);
  await expect(decision).toContainText('The autoscaler recently recommended more replicas');
  expect(await replicas(page, 1, '80s')).toEqual([1]);
  const pods = page.locator('[data-id^="Pod/default/php-apache"]');
  // Deleted Pods fade out.
  await expect(pods).toHaveCount(1);
  await pods.click();
  await expect(page.getByRole('region', { name: 'Usage' })).toContainText('limit 500m');

  await openPlace(page, 'traffic');
  await page.getByRole('button', { name: 'Start load' }).click();
  await page.getByText('Figures', { exact: true }).click();
  await advance(page, '90s');
  await page.getByRole('region', { name: 'Load over time' }).getByRole('button').click();
  await expect(page.locator('[data-id="time/subject"]')).toHaveText('php-apache');
  await expect(page.getByRole('region', { name: 'Pods over time' })).toContainText('limit 500m');
});
