import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

const LOST = 'can neither read nor write';

test('a voter that is added and not started is drawn, raises the majority and stops a cluster of one @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&scenario=small&pace=10');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const line = terminal.getByRole('textbox', { name: 'Command line' });
  const tls = '--cacert ca.crt --cert peer.crt --key peer.key';
  const add = 'member add worker-1 --peer-urls=https://10.0.0.21:2380';
  await line.fill(`ssh cp-1 'cd /etc/kubernetes/pki/etcd; etcdctl ${tls} ${add}'`);
  await line.press('Enter');
  await expect(terminal).toContainText('added to cluster');
  await openPlace(page, 'controlplane');
  await expect(page.locator('[data-id="member/worker-1"]')).toContainText('not started');
  await expect(page.locator('[data-id="quorum/share"]')).toHaveText('1 of 1 → 2 of 2');
  await expect(page.locator('[data-id="region/quorum"]')).toContainText(LOST);
  const barriers = await (await axeFor(page, '.cplane')).analyze();
  expect(barriers.violations.map((v) => `${v.id}: ${v.nodes[0]?.html}`)).toEqual([]);
});
