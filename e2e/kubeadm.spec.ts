import { expect } from '@playwright/test';
import './fixtures/kubarium.ts';
import { test } from './fixtures/test.ts';

test('panels open without a cluster, and init puts a control plane on the map', async ({
  page,
  cluster,
}) => {
  await page.goto('./?scenario=bare&pace=10');
  await expect(page.getByText('There is no cluster yet.', { exact: true })).toBeVisible();
  for (const name of ['Control plane', 'Rules', 'Cluster', 'Timeline']) {
    await page.getByRole('tab', { name }).click();
    await page.evaluate(() => window.kubarium.shown());
  }
  const init = await page.evaluate(() => window.kubarium.kubectl('version; ssh cp-1 kubeadm init'));
  expect(init.stdout).toContain('Your Kubernetes control-plane has initialized successfully!');
  await expect(cluster.component('etcd', 'cp-1')).toBeVisible();
  await expect(page.locator('[data-id="button/scenario"]')).toContainText('1 + 2');
});
