import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from './fixtures/axeFor.ts';
import { expectCaptionAfter } from './fixtures/expectCaptionAfter.ts';
import { TaskStrip } from './fixtures/TaskStrip.ts';
import { test } from './fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const hops = (page: Page) => page.getByRole('list', { name: 'Hops' });

async function kubectl(page: Page, line: string): Promise<string> {
  return (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout;
}

function chooseMode(page: Page, mode: string): Promise<void> {
  return page.getByRole('radiogroup', { name: 'Mode' }).getByRole('radio', { name: mode }).click();
}

/** Expects the numbers of requests that the backends have answered, smallest first. */
async function expectCounts(page: Page, counts: readonly number[]): Promise<void> {
  const cells = byId(page, 'path/backends').locator('td:last-child');
  await expect
    .poll(async () => (await cells.allTextContents()).map(Number).sort((a, b) => a - b))
    .toEqual(counts);
}

/** Takes the two clicks from a fresh page to a request. */
async function openExample(page: Page, query = ''): Promise<void> {
  await page.goto(`/?lang=en${query}`);
  await page.getByRole('tab', { name: 'Traffic', exact: true }).click();
  const add = page.getByRole('button', { name: 'Add an example' });
  await expectCaptionAfter(page, () => add.click(), 'The client calls the ClusterIP of web');
}

const MODES = {
  userspace: 'kube-proxy opens a second connection',
  nftables: 'One lookup in a map',
  iptables: 'reads the rules from the top',
  ipvs: 'The scheduler rr takes the Pods in turn',
};

test(
  'two clicks lead to a request, and one more to each mode',
  { tag: '@walk' },
  async ({ page, editor }) => {
    await openExample(page);
    await expect(hops(page)).toContainText(MODES.iptables);
    await expect(editor.region).toHaveCount(0);
    await expect(byId(page, 'button/send')).toBeFocused();
    for (const [mode, hop] of Object.entries(MODES)) {
      await chooseMode(page, mode);
      await expect(hops(page)).toContainText(hop);
      await expectCounts(page, [0, 0, 1]);
    }
    expect(await kubectl(page, 'get cm kube-proxy -n kube-system -o yaml')).toMatch(/mode: "?ipvs/);
    await page.getByRole('button', { name: '× 12' }).click();
    await expect(byId(page, 'caption')).toContainText(
      '3 Pods answered 12 requests: they are picked in turn',
    );
    await expectCounts(page, [4, 4, 4]);
    await page.getByRole('button', { name: 'About DNAT' }).click();
    await expect(byId(page, 'path/rule')).toContainText('replaces a packet’s destination');
    await page.keyboard.press('Escape');
    await byId(page, 'path/scheduler').click();
    await byId(page, 'scheduler/sh').click();
    await expect(hops(page)).toContainText('sh hashes the client’s address');
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await byId(page, 'beat/3').click();
    await page.getByRole('button', { name: 'Step', exact: true }).click();
    await expect(byId(page, 'caption')).toContainText('DNAT rewrites the destination');
    await page.getByRole('button', { name: 'Step back' }).click();
    await expect(byId(page, 'caption')).toContainText('sh hashes');
    expect((await (await axeFor(page, '.app')).analyze()).violations).toEqual([]);

    await page.getByRole('button', { name: 'Present' }).click();
    await expect(page.locator('.present [data-id="path"]')).toBeVisible();
    await page.keyboard.press('4');
    await expect(hops(page)).toContainText('One lookup in a map');
    await page.keyboard.press('PageDown');
    await expect(byId(page, 'caption')).toContainText('One lookup in a map');
    await page.keyboard.press('End');
    await page.keyboard.press('PageDown');
    await expect(byId(page, 'caption')).toContainText('The client calls the ClusterIP');
    await page.keyboard.press('r');
    await expect(page.getByRole('table', { name: 'Race' })).toBeAttached();
    await page.keyboard.press('Escape');
    const back = page.getByRole('button', { name: 'Back to the path' });
    await expectCaptionAfter(page, () => back.click(), 'The client calls the ClusterIP');
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await expect(editor.apply).toBeVisible();
  },
);

const CASES = {
  again: 'conntrack knows this connection',
  refuse: 'the kernel does not try another Pod',
  policy: 'The NetworkPolicy web-policy drops the packet',
  affinity: 'Session affinity keeps this client with one Pod',
  empty: 'web-empty has no endpoints',
  headless: 'kube-proxy writes no rules for a headless Service',
  nodeport: /NodePort of web-nodeport\..*SNAT has hidden/,
  'nodeport-local': /NodePort of web-nodeport-local.*the browser’s own address/,
  balancer: /external address of web-balancer,.*SNAT has hidden/,
  'balancer-local': /external address of web-balancer-local.*the browser’s own address/,
  many: 'ClusterIP of web-many',
};

test('each case plays on a paused clock, and is gone after a reload and leaving', async ({
  page,
}) => {
  await openExample(page, '&seed=1&paused=1');
  const objects = () => kubectl(page, 'get svc,deploy,netpol -o yaml');
  const before = await objects();
  const menu = page.getByRole('combobox', { name: 'Case' });
  for (const [id, hop] of Object.entries(CASES)) {
    await menu.selectOption(id);
    await expect(hops(page)).toContainText(hop);
  }
  await menu.selectOption('refuse');
  await chooseMode(page, 'userspace');
  await expect(hops(page)).toContainText('kube-proxy tries the next Pod');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  await expect(menu).toHaveValue('refuse');
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await expect.poll(objects).toBe(before);
});

test('a user’s Service gets a client, and a curl from elsewhere is drawn', async ({ page }) => {
  await page.goto('/?lang=en&view=traffic&paused=1#template=service&wait=30s');
  await page.getByRole('button', { name: 'Add a client' }).click();
  await expect(hops(page)).toContainText('ClusterIP of web,');
  await kubectl(page, 'expose deployment web --name=shop --port=8080 --target-port=80');
  await page.evaluate(() => window.kubarium.advance('3s'));
  await kubectl(page, 'exec client -- curl -s shop:8080');
  await expect(hops(page)).toContainText('ClusterIP of shop,');
  await byId(page, 'path/service').click();
  await byId(page, 'service/default/web').click();
  await expect(hops(page)).toContainText('ClusterIP of web,');
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await kubectl(page, 'exec client -- curl -s shop:8080');
  await page.getByRole('button', { name: 'Open in Traffic' }).click();
  await expect(hops(page)).toContainText('ClusterIP of shop,');
  await page.getByRole('tab', { name: 'Timeline' }).click();
  await page.getByRole('slider').press('Home');
  await page.getByRole('button', { name: 'Add an example' }).click();
  await expect(hops(page)).toContainText('ClusterIP of web,');
  await page.getByRole('tab', { name: 'Traffic lab' }).click();
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(page.locator('.present [data-id="region/traffic"]')).toBeVisible();
});

test('the lesson on kube-proxy is solved with the controls that it names', async ({ page }) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&lesson=proxy');
  await strip.expectPhase('open');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await strip.expectPhase('done');
  await strip.press('continue');
  await strip.expectPhase('open');
  await chooseMode(page, 'ipvs');
  await strip.expectPhase('done');
  await expect(hops(page)).toContainText('virtual server');
});

test('the block path plays at 900 px, and is the race without scrolling below', async ({
  page,
}) => {
  await page.setViewportSize({ width: 900, height: 600 });
  await page.goto('/?lang=en&embed=path');
  await expect(hops(page)).toContainText('ClusterIP of web,');
  for (const width of [680, 360]) {
    await page.setViewportSize({ width, height: 600 });
    await expect(page.getByRole('table', { name: 'Race' })).toBeAttached();
    await expect(page.getByText('needs a wider window')).toBeVisible();
    await page.getByRole('slider', { name: 'Services' }).press('End');
    const overflow = (e: Element) => [
      e.scrollWidth - e.clientWidth,
      e.scrollHeight - e.clientHeight,
    ];
    await expect.poll(() => page.locator('.traffic-race').evaluate(overflow)).toEqual([0, 0]);
  }
});
