import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

test('panels open without a cluster, and init puts a control plane on the map', async ({
  page,
  cluster,
}) => {
  await page.goto('./?scenario=bare&pace=10');
  await expect(page.getByText('There is no cluster yet.', { exact: true })).toBeVisible();
  for (const place of ['controlplane', 'rules', 'cluster', 'timeline'] as const) {
    await openPlace(page, place);
    await page.evaluate(() => window.kubarium.shown());
  }
  const init = await page.evaluate(() => window.kubarium.kubectl('version; ssh cp-1 kubeadm init'));
  expect(init.stdout).toContain('Your Kubernetes control-plane has initialized successfully!');
  await expect(cluster.component('etcd', 'cp-1')).toBeVisible();
  await expect(cluster.region.locator('[data-id^="Node/"]')).toHaveCount(3);
});
