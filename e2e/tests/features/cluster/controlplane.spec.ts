import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

const LOST = 'can neither read nor write';

function advance(page: Page, time: string): Promise<number> {
  return page.evaluate((t) => window.kubarium.advance(t), time);
}

/** Waits until one healthy member leads that is not the `former` leader, and returns its machine. */
async function leading(page: Page, former = ''): Promise<string> {
  const leader = page.locator(`.member.leader:not(.bad, [data-id="member/${former}"])`);
  await expect(leader).toHaveCount(1);
  const id = await leader.getAttribute('data-id');
  return id!.slice('member/'.length);
}

test('members are added and lost: another one leads, and without a majority nothing is written', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await advance(page, '20s');
  await openPlace(page, 'controlplane');
  await expect(page.locator('.member')).toHaveCount(3);
  await page.locator('[data-id="members/4"]').click();
  await expect(page.locator('.member')).toHaveCount(4);
  await expect(page.locator('.cplane .head')).toContainText(
    'Every write must reach 3 of the 4 members, so etcd can tolerate losing 1 of them. A 3-member cluster tolerates just as many failures',
  );
  await page.locator('[data-id="members/3"]').click();
  await expect(page.locator('.member')).toHaveCount(3);
  await advance(page, '20s');

  const first = await leading(page);
  await expect(page.locator(`[data-id="member/${first}"]`)).toContainText('leader');
  await page.locator(`[data-id="stop/${first}"]`).click();
  await advance(page, '4s');
  await expect(page.locator('[data-id="led/change"]')).toHaveText(/no leader for \d+(\.\d+)? m?s/);
  const second = await leading(page, first);
  await expect(page.locator('.member.leader')).toHaveCount(1);
  await page.locator(`[data-id="cut/${second}"]`).click();
  await advance(page, '4s');
  await expect(page.locator('[data-id="region/quorum"]')).toContainText(LOST);
  const barriers = await (await axeFor(page, '.cplane')).analyze();
  expect(barriers.violations.map((v) => `${v.id}: ${v.nodes[0]?.html}`)).toEqual([]);
  await page.locator(`[data-id="start/${first}"]`).click();
  await advance(page, '10s');
  await expect(page.locator('.member.leader:not(.bad)')).toHaveCount(1);
  await expect(page.locator('[data-id="region/quorum"]')).not.toContainText(LOST);
});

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
