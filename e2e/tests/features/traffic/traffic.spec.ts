import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { WEB_AND_SHELL } from '../../../../src/tooling/testing/webAndShell.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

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
async function open(page: Page, query = ''): Promise<void> {
  await page.goto(`/?lang=en&seed=1&paused=1${query}`);
  await page.evaluate(async (yaml) => {
    await window.kubarium.ready;
    await window.kubarium.apply(yaml);
  }, WEB_AND_SHELL);
  await advance(page, '40s');
}

/** Chooses an entry of the strip's rate menu, and pauses the clock again once the load has it. */
async function toggleKeepAlive(page: Page, isOn: boolean): Promise<void> {
  const entry = page.getByRole('menuitemcheckbox', { name: 'keep-alive' });
  await page.locator('[data-id="users/rate"]').click();
  await entry.click();
  await expect(entry).toHaveCount(0);
  await page.locator('[data-id="users/rate"]').click();
  await expect(entry).toBeChecked({ checked: isOn });
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.kubarium.pause());
}

/** Turns on an entry of the menu `Break an endpoint`, and waits until the cluster has it. */
async function breakEndpoint(page: Page, name: RegExp): Promise<void> {
  const menu = page.getByRole('button', { name: 'Break an endpoint' });
  const entry = page.getByRole('menuitemcheckbox', { name });
  await menu.click();
  await entry.click();
  await expect(entry).toHaveCount(0);
  await menu.click();
  await expect(entry).toBeChecked();
  await page.keyboard.press('Escape');
}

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

test('a packet is opened on the map while the clock is paused @release', async ({ page }) => {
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

test('an endpoint leaves while connections are open @release', async ({ page }) => {
  await open(page, '&panel=traffic&target=default/web&client=default/shell');
  await toggleKeepAlive(page, true);
  await advance(page, '5s');
  await page.getByRole('tab', { name: 'Traffic' }).click();
  await breakEndpoint(page, /open connections/);
  await advance(page, '3s');
  await page.getByRole('tab', { name: 'Rules' }).click();
  await page.getByRole('tab', { name: 'Connections' }).click();
  const standing = page.locator('[data-id="scene/standing"]');
  await expect(standing).toContainText(/\d+ connections to web/);
  await toggleKeepAlive(page, false);
  await advance(page, '15s');
  await expect(standing).toHaveCount(0);
  await page.getByRole('tab', { name: 'Syncs' }).click();
  await expect(page.getByText('From Pod ready to rules applied')).toBeVisible();
});

test('a node has its own mode; its rules show connections, their way, and syncs @release', async ({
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
  await openPlace(page, 'rules');
  const rules = page.locator('[data-id="region/rules"]');
  await page.locator('[data-id="rules/node"]').selectOption(stdout.replaceAll("'", ''));
  await expect(rules.locator('.rule-way .decided')).toContainText(/DNAT|dnat/);
  await page.locator('[data-id="tab/rules-connections"]').click();
  await expect(rules.getByRole('row', { name: /tcp .*default\/web/ })).not.toHaveCount(0);
  await page.locator('[data-id="rules/node"]').selectOption('worker-2');
  await page.locator('[data-id="tab/rules-syncs"]').click();
  await expect(page.locator('[data-id="table/syncs"] tbody tr').first()).toContainText(
    /full\d+\d+ lines, [\d.]+ kB/,
  );
  await expect(rules.getByRole('region', { name: 'Changes in the last sync' })).toContainText(
    'table ip kube-proxy',
  );
});
