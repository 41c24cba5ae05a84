import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const hops = (page: Page) => page.getByRole('list', { name: 'Hops' });
const leg = (page: Page, name: string) =>
  page.getByRole('radiogroup', { name: 'Part of the request' }).getByRole('radio', { name });
const kubectl = (page: Page, line: string) =>
  page.evaluate((l) => window.kubarium.kubectl(l), line);

test.use({ reducedMotion: 'reduce' });

test('CoreDNS is on the map with its state, and leads to Name @release', async ({ page }) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.advance('60s'));
  const coreDns = page.getByRole('button', { name: 'CoreDNS', exact: true });
  await coreDns.click();
  await page.getByRole('button', { name: 'See how CoreDNS resolves a name' }).click();
  await page.getByRole('button', { name: 'Add an example' }).click();
  await expect(page.getByRole('figure', { name: 'Name lookup' })).toBeVisible();
  await page.getByRole('tab', { name: 'Cluster', exact: true }).click();
  await expect(coreDns).toBeVisible();
  await kubectl(page, '-n kube-system scale deployment coredns --replicas=0');
  await page.evaluate(() => window.kubarium.advance('60s'));
  await expect(page.getByRole('button', { name: 'CoreDNS has no ready Pods' })).toBeVisible();
});

test('a request to a Pod is drawn and repeated without any Service @release', async ({ page }) => {
  await page.goto('/?lang=en&view=traffic&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  for (const name of ['client', 'web']) await kubectl(page, `run ${name} --image=nginx:1.27`);
  await page.evaluate(() => window.kubarium.advance('60s'));
  const { stdout: ip } = await kubectl(page, 'get pod web -o jsonpath={.status.podIP}');
  await kubectl(page, `exec client -- curl -s ${ip}`);
  await expect(leg(page, 'Network')).toHaveAccessibleDescription(`${ip}, passed`);
  await expect(leg(page, 'Service')).toHaveAccessibleDescription('skipped');
  await page.getByRole('radio', { name: 'VXLAN' }).click();
  await expect(hops(page)).toContainText('flannel.1 encapsulates the packet');
});
