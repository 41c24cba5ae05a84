import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { diskUser } from '../../fixtures/diskUser.ts';
import '../../fixtures/kubarium.ts';
import { openPlace } from '../../fixtures/places.ts';
import { test } from '../../fixtures/test.ts';

const CALM = '/?lang=en&seed=1&paused=1&pace=10&details=0';

function byId(page: Page, id: string): Locator {
  return page.locator(`[data-id="${id}"]`);
}

/** Runs kubectl commands, and then the clock for a while. */
async function run(page: Page, lines: readonly string[], time: string): Promise<void> {
  await page.waitForFunction(() => window.kubarium);
  await page.evaluate(
    async (script) => {
      await window.kubarium.ready;
      for (const line of script.lines) await window.kubarium.kubectl(`kubectl ${line}`);
      await window.kubarium.advance(script.time);
    },
    { lines, time },
  );
}

/** Returns the texts on the map that end in an ellipsis because they do not fit. */
function cutTexts(page: Page): Promise<string[]> {
  return page
    .locator('.react-flow__viewport .cut')
    .evaluateAll((all) => all.filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.innerHTML));
}

test('every part of the map says what it does, by mouse and by keys; a lost majority passes the audit', async ({
  page,
}) => {
  await page.goto('/?lang=en');
  const callout = byId(page, 'callout');
  const sentences = {
    'part/controlPlane': 'The control plane stores',
    'part/raft': 'elect a leader',
    'client/kubectl': 'command-line tool',
    'part/api': 'carries requests',
    'part/data': 'from Pod to Pod',
    'part/workers': 'run your Pods',
  };
  for (const [id, sentence] of Object.entries(sentences)) {
    await byId(page, id).getByRole('button').first().click();
    await expect(callout).toContainText(sentence);
    await expect(callout).toBeInViewport({ ratio: 1 });
  }
  await page.keyboard.press('ArrowUp');
  await expect(callout).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(callout).toContainText('command-line tool');

  const inspector = page.getByRole('region', { name: 'Inspector' });
  await byId(page, 'worker-1/containerd').click();
  await expect(inspector).toContainText('pulls images');
  await expect(callout).toHaveCount(0);
  await byId(page, 'Node/worker-2').click();
  await expect(inspector).toContainText('A machine that runs your Pods');

  await page.evaluate(() => window.kubarium.pause());
  await openPlace(page, 'controlplane');
  const leader = page.locator('.member.leader:not(.bad)');
  // The clock was paused at no fixed moment, so an election takes a different time in each run.
  const advanceUntil = (shown: Locator) =>
    expect
      .poll(() => page.evaluate(() => window.kubarium.advance('4s')).then(() => shown.count()))
      .toBe(1);
  for (const fault of ['stop', 'cut']) {
    await advanceUntil(leader);
    await byId(page, (await leader.getAttribute('data-id'))!.replace('member', fault)).click();
  }
  await advanceUntil(byId(page, 'region/quorum').filter({ hasText: 'can neither read nor write' }));
  expect((await (await axeFor(page, '.cplane')).analyze()).violations).toEqual([]);
});

test('the API line starts at Apply, also after either end has moved @release', async ({ page }) => {
  await page.goto('/?lang=en');
  const offsets = (): Promise<number[]> =>
    page.locator('.apply-line path').evaluate((path: SVGPathElement) => {
      const [from, to] = [0, path.getTotalLength()].map((at) => path.getPointAtLength(at));
      const [a, b] = ['button/apply', 'client/kubectl'].map((id) =>
        document.querySelector(`[data-id="${id}"]`)!.getBoundingClientRect(),
      );
      const [ay, by] = [a!.y + a!.height / 2, b!.y + b!.height / 2];
      return [from!.x - a!.right, from!.y - ay, to!.x - b!.x, to!.y - by].map((d) =>
        Math.round(Math.abs(d)),
      );
    });
  await expect.poll(offsets).toEqual([0, 0, 0, 0]);
  await page.getByText('ubuntu.yaml', { exact: true }).click();
  await expect.poll(offsets).toEqual([0, 0, 0, 0]);
  await byId(page, 'cp-1/etcd').click();
  await expect(byId(page, 'Node/worker-1')).toHaveClass(/compact/);
  await expect.poll(offsets).toEqual([0, 0, 0, 0]);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('.apply-line')).toHaveCount(0);
});

test('without Details the map shows the user’s Pods wherever they are, and all trouble @release', async ({
  page,
  cluster,
}) => {
  await page.goto(CALM);
  const commands = [
    'create deployment frontend --image=nginx --replicas=3',
    'create namespace shop',
    'run web -n shop --image=nginx',
    `run guest --image=nginx --overrides='{"spec":{"nodeName":"cp-1"}}'`,
    `run nowhere --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
    'cordon worker-2',
  ];
  await run(page, commands, '40s');
  const map = byId(page, 'region/cluster');
  await expect(cluster.node('cp-1').locator(byId(page, 'Pod/default/guest'))).toBeInViewport();
  await expect(byId(page, 'Pod/shop/web')).toContainText('shop');
  await expect(byId(page, 'Pod/default/nowhere')).toContainText('Pending');
  await expect(byId(page, 'Deployment/default/frontend')).toContainText('3/3');
  await expect(cluster.node('worker-2')).toContainText('cordoned');
  await expect(map).not.toContainText(/commit|watches|CNI|10\.0\.0/);
  await expect(map.locator('[data-id^="Pod/kube-system/"]')).toHaveCount(0);
  await expect.poll(() => cutTexts(page)).toEqual([]);

  await run(page, ['delete pod guest', 'set image ds/kube-proxy -n kube-system *=nope:1'], '60s');
  await expect(map.locator('.pod.failed[data-id^="Pod/kube-system/"]')).toHaveCount(1);
  await page.evaluate(async () => {
    await window.kubarium.pause();
    await window.kubarium.fault({ kind: 'stop', target: 'cp-1/kubelet' });
    await window.kubarium.advance('1s');
  });
  const countdown = byId(page, 'Node/cp-1').getByRole('timer', { name: 'NotReady in' });
  await expect(countdown).toContainText(/[45]\d s$/);
  await page.evaluate(async () => {
    for (const target of ['cp-2/etcd', 'cp-3/etcd']) {
      await window.kubarium.fault({ kind: 'stop', target });
    }
    await window.kubarium.advance('5s');
  });
  await expect(byId(page, 'cp-1/kubelet')).toHaveAccessibleName('kubelet on cp-1, down');
  await expect(map).toContainText('no quorum');
  const axe = await axeFor(page, '[data-id="region/cluster"]');
  expect((await axe.analyze()).violations).toEqual([]);

  await page.getByRole('switch', { name: 'Details' }).click();
  await expect(map).toContainText(/commit.*watch.*10\.0\.0.*CNI/);
  await expect(byId(page, 'cp-2/kubelet')).toBeVisible();
  await expect(map.getByRole('button', { name: 'Zoom in' })).toBeVisible();
});

test('a node shows its size, requests, zone, labels, taints and disk @release', async ({
  page,
  cluster,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${CALM}&scenario=mixed`);
  await run(page, ['label node worker-2 disktype=ssd'], '1s');
  await page.evaluate((text) => window.kubarium.apply(text), diskUser('db'));
  await run(page, ['taint node worker-3 gpu=true:NoSchedule'], '60s');
  const node = cluster.node('worker-2');
  await expect(node).toHaveAccessibleName('Node worker-2, Ready');
  const head = node.getByRole('button', { name: /^worker-2/ });
  await expect(head).toHaveAccessibleDescription(/zone-b.* of 6 CPUs .*db: 1\.5 CPU, 2 Gi/);
  await expect(node.getByText('disktype=ssd')).toBeVisible();
  await expect(cluster.node('worker-3').getByText('gpu=true:NoSchedule')).toBeVisible();
  const disk = node.getByRole('button', { name: /^Local disk/ });
  await expect(disk).toHaveAccessibleName(/10Gi, claim db-data, used by db$/);
  await run(page, ['delete pod db --wait=false'], '40s');
  await expect(disk).toHaveAccessibleName(/claim db-data$/);

  await head.click({ button: 'right' });
  for (const id of ['node/show', 'node/add'])
    await expect(byId(page, id)).toBeInViewport({ ratio: 1 });
});

test('30 replicas keep their names, and the last hop does not stay lit @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(CALM);
  await run(page, ['create deployment frontend --image=nginx --replicas=30'], '60s');
  await expect(page.locator('.pod', { hasText: 'frontend' })).toHaveCount(30);
  await expect.poll(() => cutTexts(page)).toEqual([]);
  await expect(page.locator('.wires.lit')).toHaveCount(1);
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(page.locator('.wires.lit, .flag, .live')).toHaveCount(0);
});

test('a phone has the same map, whole and with uncut names @release', async ({ page, cluster }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(CALM);
  await run(page, ['create deployment frontend --image=nginx --replicas=6'], '60s');
  await expect(page.locator('.pod', { hasText: 'frontend' })).toHaveCount(6);
  for (const node of ['cp-1', 'worker-3']) {
    await expect(cluster.node(node)).toBeInViewport({ ratio: 1 });
  }
  await expect.poll(() => cutTexts(page)).toEqual([]);
});
