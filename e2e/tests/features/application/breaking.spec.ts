import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const advance = (page: Page, time: string) =>
  page.evaluate((t) => window.kubarium.advance(t), time);
const problems = (page: Page) => page.evaluate(() => window.kubarium.problems());

async function open(page: Page, query: string): Promise<void> {
  await page.goto(`/?lang=en&seed=1&pace=1&${query}`);
  await page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.pause()));
}

async function run(page: Page, line: string): Promise<void> {
  const result = await page.evaluate((l) => window.kubarium.kubectl(`help >/dev/null; ${l}`), line);
  expect(result.exitCode, result.stderr).toBe(0);
}

async function breakIt(page: Page, component: string, fault: string): Promise<void> {
  await byId(page, component).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Break it' }).click();
  await byId(page, `break/${fault}`).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

test('a fault shows its symptom and its line, and one Undo takes its three commands back', async ({
  page,
}) => {
  await open(page, '');
  await breakIt(page, 'worker-1/kubelet', 'kubelet-binary');
  await advance(page, '4s');
  await expect(byId(page, 'tag/worker-1/kubelet')).toContainText('crash loop');
  const callout = byId(page, 'problem/1');
  await expect(callout).toContainText('ExecStart=/usr/local/bin/kubelet');

  await byId(page, 'button/undo').click();
  await expect(callout).toBeHidden();
  await run(page, "! ssh worker-1 'systemctl cat kubelet | grep /usr/local'");
  await advance(page, '15s');
  expect(await problems(page)).toEqual([]);

  await breakIt(page, 'cp-1/etcd', 'etcd-unknown-flag');
  await advance(page, '4s');
  await callout.getByRole('button', { name: /Open line/ }).click();
  await expect(page.getByRole('region', { name: 'Terminal' })).toContainText('--datadir=');
});

test('a machine stands aside without lines until it joins, and again after a reset @release', async ({
  page,
}) => {
  await open(page, 'scenario=spare');
  const stops = page.locator('.wires .stop.w-data');
  await expect(byId(page, 'cluster-note/join')).toContainText('node-a, node-b');
  await expect(byId(page, 'Node/node-a')).toHaveAccessibleName('Node node-a, not joined');
  await expect(stops).toHaveCount(1);
  await run(page, 'ssh node-a $(ssh cp-1 kubeadm token create --print-join-command); sleep 20');
  await expect(byId(page, 'Node/node-a')).toHaveAccessibleName('Node node-a, Ready');
  await expect(stops).toHaveCount(2);
  await run(page, 'ssh node-a kubeadm reset -f');
  await expect(byId(page, 'aside/node-a')).toContainText('Not joined');
  await expect(stops).toHaveCount(1);
});

test('nodes show their versions before an upgrade, and while they differ @release', async ({
  page,
}) => {
  await open(page, 'scenario=old');
  await expect(byId(page, 'cluster-note/upgrade')).toContainText('only the version numbers');
  await expect(byId(page, 'Node/worker-1').locator('.release')).toHaveText('v1.35.7');
  await expect(page.locator('.release.newest')).toHaveCount(0);
  const install = 'apt-mark unhold kubelet; apt-get update; apt-get install -y kubelet=1.35.6-*';
  await run(
    page,
    `ssh worker-1 '${install} --allow-downgrades; systemctl restart kubelet'; sleep 5`,
  );
  await expect(byId(page, 'Node/worker-1').locator('.release')).toHaveText('v1.35.6');
  await expect(byId(page, 'tag/cp-1/kube-apiserver')).toHaveText('v1.35.7');
});

test('the list kills a Pod’s containers, and a puzzle turns the editor’s checks off @release', async ({
  page,
  editor,
}) => {
  await page.setViewportSize({ width: 820, height: 1100 });
  await open(page, 'details=0&scenario=small');
  await run(page, 'kubectl run web --image=nginx:1.27; kubectl run web2 --image=nginx:1.27');
  await advance(page, '15s');
  await byId(page, 'worker-1/kubelet').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Break it' }).click();
  await page.getByRole('tab', { name: 'Pods' }).click();
  await byId(page, 'break/web').click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await advance(page, '15s');
  await run(page, `[ "$(kubectl get pods -o jsonpath={..restartCount})" = '1 0' ]`);

  const squiggles = editor.region.locator('[class*=squiggly]');
  await editor.paste('apiVersion: v1\nkind: Secret\nmetadatta: { name: a }\nimmutable: 2');
  await expect(squiggles).toHaveCount(2);
  await page.evaluate(() => (Math.random = () => 0));
  await breakIt(page, 'worker-1/kubelet', 'puzzle');
  await expect(squiggles).toHaveCount(1);
  await expect(editor.diagnostics).toContainText('metadatta');
});
