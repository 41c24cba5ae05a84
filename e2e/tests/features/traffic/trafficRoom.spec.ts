import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { TerminalPanel } from '../../fixtures/TerminalPanel.ts';
import { test } from '../../fixtures/test.ts';

const network = (page: Page) => page.getByRole('figure', { name: 'Pod network' }).getByRole('img');
const expectInSight = (part: Locator) => expect(part).toBeInViewport({ ratio: 0.98 });

test.use({ reducedMotion: 'reduce' });

async function sendExample(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Add an example' }).click();
  await expect(page.getByRole('list', { name: 'Hops' })).toContainText('as the next hop');
  await expect(page.locator('.traffic-view')).not.toHaveAttribute('data-busy');
}

/** Steps through a request between two nodes from its lookup to its response. */
async function expectToFollow(page: Page): Promise<void> {
  const step = page.locator('[data-id="button/step"]');
  const hops = page.getByRole('list', { name: 'Hops' }).getByRole('listitem');
  const interfaces = page.getByRole('button', { name: /^tcpdump: / });
  await page.getByRole('radio', { name: 'Name' }).click();
  const name = page.getByRole('figure', { name: 'Name lookup' }).getByRole('img');
  // The lookup plays to its end by itself. After that, only Step changes the beat.
  await expect(name).toHaveAccessibleName(/^This name exists/);
  const [address] = /\d+(\.\d+){3}/.exec((await hops.last().textContent())!)!;
  await expectInSight(name.locator('text', { hasText: address }).first());
  await step.click();
  await expectInSight(page.getByRole('figure', { name: 'The path of a request' }));
  // The caption has the hops, and then the result.
  for (let left = (await hops.count()) + 1; left > 0; left--) await step.click();
  await expectInSight(interfaces.first());
  for (const caption of (await hops.allTextContents()).slice(1, -2)) {
    await step.click();
    await expect(network(page)).toHaveAccessibleName(caption);
    const station = network(page).locator('rect.leg-arrives').first();
    const isOnWire = (await station.count()) === 0;
    await expectInSight(isOnWire ? network(page).getByText('Pod to Pod') : station);
  }
  await step.click();
  await expectInSight(interfaces.first());
  await interfaces.last().click();
  await expectInSight(page.getByRole('region', { name: 'tcpdump' }));
  await expectInSight(page.getByRole('button', { name: 'Send', exact: true }));
}

test('on a phone, Network and Name follow the packet @release', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en&view=traffic&leg=network&seed=1&paused=1');
  await sendExample(page);
  await expectToFollow(page);
});

test('Traffic fits above the terminal, and follows the packet beside it @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?lang=en&view=cluster&details=0&seed=1&paused=1');
  const terminal = new TerminalPanel(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.line.waitFor();
  await page.getByRole('tab', { name: 'Traffic' }).click();
  await page.getByRole('radio', { name: 'Network' }).click();
  await sendExample(page);
  await expect.poll(() => network(page).evaluate((e) => e.clientWidth)).toBeGreaterThan(740);
  const raceAll = page.getByRole('button', { name: 'Race all five' });
  await expectInSight(raceAll);

  await page.locator('[data-id="button/job"]').click();
  await expect(page.locator('.leg-picture.upright')).toBeVisible();
  await expectToFollow(page);

  await page.locator('[data-id="button/job"]').click();
  await page.setViewportSize({ width: 1366, height: 650 });
  await expectInSight(raceAll);
  await raceAll.click();
  for (const height of [650, 768]) {
    await page.setViewportSize({ width: 1366, height });
    await expectInSight(page.locator('.race-board'));
  }
});
