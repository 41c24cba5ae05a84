import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

const hops = (page: Page) => page.getByRole('list', { name: 'Hops' });
const leg = (page: Page, name: string) =>
  page.getByRole('radiogroup', { name: 'Part of the request' }).getByRole('radio', { name });
const kubectl = (page: Page, line: string) =>
  page.evaluate((l) => window.kubarium.kubectl(l), line);

test.use({ reducedMotion: 'reduce' });

test('the map leads to Network, whose interfaces open tcpdump; a failure links to its leg', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.getByRole('button', { name: 'Pod network' }).click();
  await page.getByRole('button', { name: 'Follow a packet between Pods' }).click();
  await page.getByRole('button', { name: 'Add an example' }).click();
  await expect(hops(page)).toContainText('as the next hop');
  await expect(page.getByRole('button', { name: 'Send', exact: true })).toBeFocused();
  await page
    .getByRole('radiogroup', { name: 'Between nodes' })
    .getByRole('radio', { name: 'VXLAN' })
    .click();
  await expect(hops(page)).toContainText('flannel.1 encapsulates the packet');
  const ethernet = page.getByRole('button', { name: /^tcpdump: worker-\d eth0$/ }).first();
  const tcpdump = page.getByRole('region', { name: 'tcpdump' });
  await ethernet.press('Enter');
  await expect(tcpdump).toContainText(/\.8472:.*OTV.*\.80:.*Flags \[S\]/);
  expect((await (await axeFor(page, '.traffic-view')).analyze()).violations).toEqual([]);
  await tcpdump.getByRole('button', { name: 'Close' }).press('Escape');
  await expect(ethernet).toHaveAttribute('aria-expanded', 'false');
  await expect(ethernet).toBeFocused();

  await leg(page, 'Network').press('ArrowLeft');
  await expect(hops(page)).toContainText('ClusterIP of web');
  await page.getByRole('button', { name: /^Try 30.000 Services$/ }).click();
  await expect(page.getByRole('radio', { name: 'iptables' })).toHaveAccessibleDescription('174 µs');
  await kubectl(page, 'exec client -- curl -s nothing');
  await expect(leg(page, 'Name')).toHaveAccessibleDescription('nothing, failed');
  await leg(page, 'Network').click();
  await page.getByRole('button', { name: 'See the cause in Name' }).click();
  await expect(page.getByRole('figure', { name: 'Name lookup' })).toContainText('NXDOMAIN');
  await expect(page.getByRole('radio', { name: 'iptables' })).toHaveAccessibleDescription(
    'not reached',
  );

  await kubectl(page, 'exec client -- curl -s web');
  await expect(leg(page, 'Name')).toHaveAccessibleDescription('web, passed');
  await page.getByRole('radio', { name: 'nftables' }).click();
  await expect(hops(page)).toContainText('finds the Service by its address');
  await page.getByRole('tab', { name: 'Race' }).click();
  await expect(page).toHaveURL(/tab=race/);
  await page.reload();
  await expect(page.getByRole('table', { name: 'Race' })).toBeAttached();
});

test('CoreDNS is on the map while it runs, and leads to Name @release', async ({ page }) => {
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
  await expect(coreDns).toHaveCount(0);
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
