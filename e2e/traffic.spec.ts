import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from './fixtures/test.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: shell }
spec: { containers: [{ name: c, image: "nicolaka/netshoot", command: [sleep, 1d] }] }
`;

/** A Pod that sends requests to `web` endlessly. */
const LOAD = `apiVersion: v1
kind: Pod
metadata: { name: load }
spec:
  containers:
    - name: c
      image: nicolaka/netshoot
      command: [sh, -c, "while true; do fortio load -qps 100 -c 8 -keepalive=false -t 5s http://web; done"]
`;

function advance(page: Page, time: string): Promise<number> {
  return page.evaluate((t) => window.kubarium.advance(t), time);
}

/** Opens a paused cluster with the server `web` and the client `shell`. */
async function open(page: Page): Promise<void> {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(async (yaml) => {
    await window.kubarium.ready;
    await window.kubarium.apply(yaml);
  }, WEB);
  await advance(page, '40s');
}

/** Switches all nodes to another mode and lets them write their rules. */
async function switchTo(page: Page, mode: string): Promise<void> {
  await page.locator('[data-id="button/proxy-mode"]').click();
  await page.locator(`[data-id="proxy/${mode}"]`).click();
}

/** Starts the load and waits until its Pod exists, so that the next `advance` cannot overtake it. */
async function startLoad(page: Page): Promise<void> {
  const button = page.locator('[data-id="button/load"]');
  const label = (await button.textContent())!;
  await button.click();
  await expect(button).not.toHaveText(label);
}

/** What a rule of each mode is recognised by. */
const MODES = [
  ['iptables', /KUBE-SVC-[A-Z0-9]{16}/],
  ['ipvs', /TCP +10\.1?\d\d\.\d+\.\d+:80|10\.1?\d\d\.\d+\.\d+:80/],
  ['nftables', /service-[A-Z0-9]{8}-default\/web\/tcp/],
  ['userspace', /KUBE-PORTALS-CONTAINER/],
] as const;

test('a request from the browser outside', async ({ page }) => {
  await open(page);
  await page.locator('[data-id="button/visit"]').click();
  await expect(page.getByLabel('Address', { exact: true })).toHaveValue(/^[\d.:]+\/$/);
  await page.locator('[data-id="visit/open"]').click();
  await page.locator('[data-id="stop/3"]').click();
  await expect(page.locator('[data-id="visit/page"]')).toContainText('Welcome to nginx!');
  await page.evaluate(() => window.kubarium.kubectl('kubectl scale deploy web --replicas=0'));
  await advance(page, '10s');
  await page.locator('[data-id="visit/open"]').click();
  await expect(page.locator('[data-id="visit/error"]')).toContainText('refused');
});

test('the lab opens below the map, has percentiles and sync times, and keeps its choices', async ({
  page,
}) => {
  await open(page);
  const hash = await page.evaluate(() => window.kubarium.hash());
  await page.locator('[data-id="tab/traffic"]').click();
  const lab = page.getByRole('region', { name: 'Traffic lab' });
  await lab.getByRole('combobox', { name: 'requests/s' }).selectOption('200');
  await expect(page.locator('[data-id="Node/worker-1"]')).toBeInViewport();
  await lab.getByRole('radio', { name: 'Load' }).press('ArrowRight');
  await expect(lab.getByRole('radio', { name: 'Percentiles' })).toBeFocused();
  const slider = lab.getByRole('slider', { name: 'Services' });
  await expect(slider).toHaveValue('3');
  await slider.fill('10000');
  const spread = page.locator('[data-id="chart/spread"]');
  await spread.getByRole('button').click();
  await expect(spread.getByRole('row', { name: /^iptables/ })).toContainText('p50 124');
  await page.locator('[data-id="lab/syncs"]').click();
  const syncs = page.locator('[data-id="table/lab-syncs"] tbody tr');
  await expect(syncs).toHaveCount(8);
  await expect(syncs.nth(2)).toContainText(/iptables.*40\.1 s.*40\.1 s/);
  await expect(syncs.nth(7)).toContainText(/nftables.*141 ?ms.*141 ?ms/);
  await lab.getByRole('button', { name: 'Whole page' }).click();
  await lab.getByText('Show the map').click();
  await page.locator('[data-id="tab/rules"]').click();
  await page.locator('[data-id="tab/traffic"]').click();
  await expect(slider).toHaveValue('10000');
  await page.locator('[data-id="lab/load"]').click();
  await expect(lab.getByRole('combobox', { name: 'requests/s' })).toHaveValue('200');
  expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);
});

/** Finds a mark on the Pod network, which lies lowest on the map, and clicks on it. */
async function openPacket(page: Page): Promise<void> {
  const at = await page.locator('canvas.traffic').evaluate((canvas) => {
    const stage = canvas.parentElement!;
    const { left, top, width, height } = canvas.getBoundingClientRect();
    for (let y = height; y > height / 2; y -= 6) {
      for (let x = 0; x < width; x += 6) {
        const point = { clientX: left + x, clientY: top + y };
        stage.dispatchEvent(new MouseEvent('mousemove', { ...point, bubbles: true }));
        if (stage.classList.contains('onmark')) return point;
      }
    }
    return undefined;
  });
  expect(at).toBeDefined();
  await page.mouse.click(at!.clientX, at!.clientY);
}

test('a packet is opened on the map while the clock is paused', async ({ page }) => {
  await open(page);
  await page.evaluate(async (yaml) => {
    await window.kubarium.apply(yaml);
    await window.kubarium.advance('15s');
    await window.kubarium.play(1);
    const before = await window.kubarium.now();
    while ((await window.kubarium.now()) < before + 1000);
    await window.kubarium.pause();
  }, LOAD);
  await openPacket(page);
  const hops = page.locator('section.message .hops');
  await expect(hops.locator('li')).not.toHaveCount(0);
  await expect(hops).toContainText(/\d+ µs/);
  await expect(hops).toContainText(/10\.244\.\d+\.\d+:\d+ → 10\.\d+\.\d+\.\d+:\d+/);
  await page.locator('[data-id="button/messages"]').click();
  await page
    .getByRole('menuitem', { name: /^SYN tcp/ })
    .first()
    .click();
  await expect(hops.locator('code', { hasText: '-j KUBE-SVC-' })).toHaveCount(1);
});

test('four modes under load: latencies, rules, and who fails by an endpoint that refuses', async ({
  page,
}) => {
  await open(page);
  await page.locator('[data-id="tab/traffic"]').click();
  await page.locator('[data-id="lab/load"]').click();
  const button = page.locator('[data-id="scene/refuses"]');
  await button.click();
  await expect(button).toHaveAttribute('aria-pressed', 'true');
  await startLoad(page);
  await advance(page, '10s');
  const failed: Record<string, number> = {};
  for (const [mode, rule] of MODES) {
    await switchTo(page, mode);
    await advance(page, '25s');
    const row = page.locator(`[data-id^="load/${mode}"]`);
    await expect(row).toContainText(/µs|ms/);
    const share = row.locator('[data-id="load/failed"]');
    if (mode === 'userspace') await expect(share).toHaveText('0 %');
    failed[mode] = parseInt(await share.innerText());
    await page.locator('[data-id="tab/rules"]').click();
    await expect(page.locator('[data-id="region/rules"]')).toContainText(rule);
    await page.locator('[data-id="tab/traffic"]').click();
  }
  await expect(page.locator('[data-id="table/load"] tbody tr')).toHaveCount(4);
  await expect(page.locator('.time-bands li')).toHaveText([/iptables/, /ipvs/, /nft/, /user/]);
  expect(failed['ipvs']).toBe(25);
  expect(failed['iptables']).toBeGreaterThan(0);
  expect(failed['nftables']).toBeGreaterThan(0);
  const log = await page.evaluate(() => window.kubarium.kubectl('kubectl logs load-web --tail=1'));
  expect(log.stdout).toContain('All done');
});

test('an endpoint leaves while connections are open; ipvs spreads by its scheduler', async ({
  page,
}) => {
  await open(page);
  await page.locator('[data-id="tab/traffic"]').click();
  await page.locator('[data-id="lab/load"]').click();
  // Round robin gives every endpoint a connection; random choice may leave one out.
  await page.locator('[data-id="lab/proxy"]').selectOption('ipvs rr');
  await advance(page, '5s');
  await page.getByRole('checkbox', { name: 'keep-alive' }).check();
  await startLoad(page);
  await advance(page, '10s');
  await page.locator('[data-id="scene/leaves"]').click();
  await expect(page.locator('[data-id="scene/leaves"]')).toHaveAttribute('aria-pressed', 'true');
  await advance(page, '3s');
  await expect(page.locator('[data-id="scene/standing"]')).toContainText(
    /[1-4] connections? to web/,
  );
  await advance(page, '40s');
  await expect(page.locator('[data-id="scene/standing"]')).toContainText('0 connections to web');
  await page.locator('[data-id="lab/proxy"]').selectOption('ipvs sh');
  await advance(page, '45s');
  const endpoints = page.locator('[data-id="load/ipvs sh"] li');
  await expect(endpoints).toHaveCount(1);
  await expect(endpoints).toContainText('100 %');
});

test('a node has its own mode; its rules show connections, their way, and syncs', async ({
  page,
}) => {
  await open(page);
  const port = page.locator('[data-id="worker-2/kube-proxy"]');
  const change = async (): Promise<void> => {
    await page.locator('[data-id="Node/worker-2"] .hh').click({ button: 'right' });
    await page.locator('[data-id="node/proxy-nftables"]').click();
    await expect(port).toHaveAccessibleName('kube-proxy on worker-2, running, nftables');
  };
  await change();
  await advance(page, '3s');
  await page.locator('[data-id="button/undo"]').click();
  await expect(port).toHaveAccessibleName('kube-proxy on worker-2, running');
  await change();
  await advance(page, '3s');
  await page.evaluate(() => window.kubarium.kubectl('kubectl exec shell -- curl -s http://web'));
  const { stdout } = await page.evaluate(() =>
    window.kubarium.kubectl("kubectl get pod shell -o jsonpath='{.spec.nodeName}'"),
  );
  await page.locator('[data-id="tab/rules"]').click();
  const rules = page.locator('[data-id="region/rules"]');
  await page.locator('[data-id="rules/node"]').selectOption(stdout.replaceAll("'", ''));
  await expect(rules.locator('.rule-way .decided')).toContainText(/DNAT|dnat/);
  await page.locator('[data-id="rules/connections"]').click();
  await expect(rules.getByRole('row', { name: /tcp .*default\/web/ })).not.toHaveCount(0);
  await page.locator('[data-id="rules/node"]').selectOption('worker-2');
  await page.locator('[data-id="rules/syncs"]').click();
  await expect(page.locator('[data-id="table/syncs"] tbody tr').first()).toContainText(
    /full\d+\d+ lines, [\d.]+ kB/,
  );
  await expect(rules.getByRole('region', { name: 'What the last one changed' })).toContainText(
    'table ip kube-proxy',
  );
});
