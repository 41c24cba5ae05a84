import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { expectCaptionAfter } from '../../fixtures/expectCaptionAfter.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry, openPlace } from '../../fixtures/places.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const hops = (page: Page) => page.getByRole('list', { name: 'Hops' });

const ORDER = ['userspace', 'iptables', 'ipvs', 'nftables', 'ebpf'];
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });

async function kubectl(page: Page, line: string): Promise<string> {
  return (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout;
}

function chooseMode(page: Page, mode: string): Promise<void> {
  return page.getByRole('radiogroup', { name: 'Mode' }).getByRole('radio', { name: mode }).click();
}

/** Expects what the buttons of the modes keep, in their order. */
async function expectTimes(page: Page, times: readonly (string | RegExp)[]): Promise<void> {
  const radios = page.getByRole('radiogroup', { name: 'Mode' }).getByRole('radio');
  for (const [i, mode] of ORDER.entries()) {
    await expect(radios.nth(i)).toHaveAccessibleName(mode);
    await expect(radios.nth(i)).toHaveAccessibleDescription(times[i]!);
  }
}

/** Takes the two clicks from a fresh page to a request. */
async function openExample(page: Page, query = ''): Promise<void> {
  await page.goto(`/?lang=en${query}`);
  await page.getByRole('tab', { name: 'Traffic', exact: true }).click();
  const add = page.getByRole('button', { name: 'Add an example' });
  await expectCaptionAfter(page, () => add.click(), 'The client connects to the ClusterIP of web');
}

test('Path, its rules and Network keep their layout and the focus, and pass the audit', async ({
  page,
  editor,
}) => {
  const audit = async (selector: string) =>
    expect((await (await axeFor(page, selector)).analyze()).violations).toEqual([]);
  await openExample(page, '&seed=1&paused=1');
  await expect(editor.region).toHaveCount(0);
  await expect(byId(page, 'button/send')).toBeFocused();
  await expect(page.locator('.view-bar').getByText('Manual', { exact: true })).toBeVisible();
  const lastMode = await byId(page, 'mode/ebpf').boundingBox();

  const drawer = page.getByRole('complementary', { name: 'Rules' });
  const line = drawer.locator('[aria-current]');
  await page.getByRole('button', { name: 'Rule 3: 10.96.0.10:53' }).click();
  await expect(line).toContainText('10.96.0.10/32');
  await expect(line).toBeInViewport();
  await page.getByRole('button', { name: /^Rule 2: / }).click();
  await expect(drawer.getByText(/more lines that change nothing/)).toBeVisible();
  await audit('.app');
  await page.keyboard.press('Escape');
  await expect(drawer).toHaveCount(0);

  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const mode of ['userspace', 'nftables', 'ipvs']) {
    await chooseMode(page, mode);
    await expect(page.getByRole('radio', { name: mode })).toHaveAccessibleDescription(/µs/);
  }
  await expect(byId(page, 'mode/equal')).toContainText('equally fast');
  expect(await byId(page, 'mode/ebpf').boundingBox()).toEqual(lastMode);
  await byId(page, 'beat/3').click();
  await audit('.app');

  await page.getByRole('radio', { name: 'Network' }).click();
  await page.getByRole('radio', { name: 'VXLAN' }).click();
  await expect(hops(page)).toContainText('flannel.1 encapsulates the packet');
  const ethernet = page.getByRole('button', { name: /^tcpdump: worker-\d eth0$/ }).first();
  const tcpdump = page.getByRole('region', { name: 'tcpdump' });
  await ethernet.press('Enter');
  await expect(tcpdump).toContainText('Flags [S]');
  await audit('.traffic-view');
  await tcpdump.getByRole('button', { name: 'Close' }).press('Escape');
  await expect(ethernet).toBeFocused();

  await tab(page, 'Race').click();
  await expect(page).toHaveURL(/tab=race/);
  await page.reload();
  await expect(page.getByRole('table', { name: 'Race' })).toBeAttached();
  await tab(page, 'Cluster').click();
  await expect(editor.apply).toBeVisible();
});

test('Path and Race have the same figures @release', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openExample(page, '&seed=1&paused=1');
  const race = page.getByRole('table', { name: 'Race' }).locator('td:nth-child(2)');
  const slider = page.getByRole('slider', { name: 'Services' });
  for (const mode of ORDER) await chooseMode(page, mode);
  let times: string[] = [];
  for (const services of ['20000', '3']) {
    await page.getByRole('button', { name: 'Race all five' }).click();
    await slider.fill(services);
    await expect(race.nth(1)).toHaveText(services === '3' ? '79 µs' : '142 µs');
    times = await race.allTextContents();
    await tab(page, 'Path').click();
    await expect(slider).toHaveValue(services);
    await expectTimes(
      page,
      times.with(2, `${times[2]}, estimated`).with(4, `${times[4]}, lower bound`),
    );
  }
});

const CASES = {
  again: 'conntrack has an entry for this connection',
  refuse: 'The kernel does not try another Pod',
  policy: 'The NetworkPolicy web-policy drops the packet',
  affinity: 'Session affinity keeps sending this client’s connections to Pod',
  empty: 'web-empty has no endpoints',
  headless: 'kube-proxy writes no rules for a headless Service',
  nodeport: /node port belongs to web-nodeport\..*SNAT replaced/,
  'nodeport-local': /node port belongs to web-nodeport-local.*the browser’s own address/,
  balancer: /external address of web-balancer,.*SNAT replaced/,
  'balancer-local': /external address of web-balancer-local.*the browser’s own address/,
  many: 'ClusterIP of web-many',
};

test('each case plays on a paused clock, and is gone after a reload and leaving @release', async ({
  page,
}) => {
  await openExample(page, '&seed=1&paused=1');
  const objects = () => kubectl(page, 'get svc,deploy,netpol -o yaml');
  const before = await objects();
  const menu = page.getByRole('combobox', { name: 'Case' });
  for (const [id, hop] of sweep(Object.entries(CASES), Object.entries(CASES).slice(0, 3))) {
    await menu.selectOption(id);
    await expect(hops(page)).toContainText(hop);
  }
  await menu.selectOption('refuse');
  await chooseMode(page, 'userspace');
  await expect(hops(page)).toContainText('kube-proxy tries the next Pod');
  await expectTimes(page, [/^\d+ µs/, 'failed', ...Array<string>(3).fill('not tried yet')]);
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  await expect(menu).toHaveValue('refuse');
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await expect.poll(objects).toBe(before);
});

test('a user’s Service gets a client, and a curl from elsewhere is drawn @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&view=traffic&paused=1#template=service&wait=30s');
  await page.evaluate(() => window.kubarium.ready);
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
  await byId(page, 'worker-1/kube-proxy').getByRole('button').click();
  await page.getByRole('button', { name: 'Compare the modes in Traffic' }).click();
  await expect(page.getByRole('radiogroup', { name: 'Mode' })).toBeVisible();
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await kubectl(page, 'exec client -- curl -s shop:8080');
  await page.getByRole('tab', { name: 'Traffic' }).click();
  await expect(hops(page)).toContainText('ClusterIP of shop,');
  await openPlace(page, 'timeline');
  await page.locator('.dock').getByRole('slider').press('Home');
  await page.getByRole('button', { name: 'Add an example' }).click();
  await expect(hops(page)).toContainText('ClusterIP of web,');
  await byId(page, 'users/send').click();
  await expect(byId(page, 'users/stop')).toBeVisible();
  await chooseEntry(page, 'present/screen');
  await expect(page.locator('.present [data-id="region/traffic"]')).toBeVisible();
});

test('the lesson on kube-proxy is solved with the controls that it names @release', async ({
  page,
}) => {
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

test('a narrow block has one mode, Send and the time, and one height at every hop @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 900, height: 800 });
  await page.goto('/?lang=en&embed=path&mode=userspace&height=auto&paused=1');
  await expect(hops(page)).toContainText('ClusterIP of web,');
  await expect(page.getByRole('radiogroup', { name: 'Mode' })).toBeVisible();
  await expect(byId(page, 'caption')).toContainText('relays');
  const block = page.getByRole('main');
  const size = () => block.evaluate((e) => [e.scrollWidth, e.scrollHeight]);
  for (const width of [680, 360]) {
    await page.setViewportSize({ width, height: 900 });
    await expect(page.getByRole('heading', { name: 'userspace' })).toBeVisible();
    await expect(page.getByRole('radiogroup')).toHaveCount(0);
    const picture = page.getByRole('figure', { name: 'The path of a request' }).getByRole('img');
    await expect
      .poll(() => picture.evaluate((e) => e.clientHeight > e.clientWidth))
      .toBe(width === 360);
    const send = page.getByRole('button', { name: 'Send', exact: true });
    await expectCaptionAfter(page, () => send.click(), 'The client connects to');
    // A request plays by itself, so the steps are taken backward from its end.
    await expect(byId(page, 'caption')).toContainText('relays');
    await expect(page.getByRole('status', { name: 'Response time' })).toContainText('177 µs');
    const first = await size();
    expect(first[0]).toBe(width);
    for (const caption of ['The reply', 'second', 'in turn', 'accepts', 'redirects']) {
      await page.keyboard.press(',');
      await expect(byId(page, 'caption')).toContainText(caption);
      expect(await size()).toEqual(first);
    }
  }
});
