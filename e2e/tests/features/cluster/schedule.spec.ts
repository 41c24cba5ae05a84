import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { expectCaptionAfter } from '../../fixtures/expectCaptionAfter.ts';
import { test } from '../../fixtures/test.ts';

const SEARCH = `apiVersion: v1
kind: Pod
metadata:
  name: search
spec:
  containers:
    - name: search
      image: nginx:1.27
      resources:
        requests:
          cpu: 5
`;

/** Runs in the page. Returns how much of each element's content is hidden, px. */
const cutOff = (all: Element[]) =>
  all.map((e) => Math.max(e.scrollHeight - e.clientHeight, e.scrollWidth - e.clientWidth));

const sceneOf = (page: Page, pod: string) =>
  page.getByRole('group', { name: `Scheduling of ${pod}` });

test('a Pod that fits nowhere shows what is missing, and one press gives it a node', async ({
  page,
  cluster,
  editor,
}) => {
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"none"}'));
  await page.goto('/?lang=en&seed=1&details=0');
  await editor.paste(SEARCH);
  await editor.apply.click();
  const scene = sceneOf(page, 'search');
  await expect(scene.getByRole('row', { name: 'worker-1 Insufficient cpu' })).toBeAttached({
    timeout: 20_000,
  });
  await expect(scene.locator('[data-node="worker-1"]')).toContainText('1.1 short');
  await expect(page.locator('[data-id="caption"]')).toContainText('not fit on any node');

  await scene.getByRole('button', { name: 'Close' }).click();
  await expect(scene).toBeHidden();
  const card = page.locator('.rule-spot[data-place="Node/worker-1"]');
  await expect(card).toBeVisible();
  await expect(card).toContainText('1.1 CPU short');
  await cluster.pod('default/search', 'Pending').getByRole('button').click();
  const fix = scene.getByRole('button', { name: 'Request 3.9 CPU instead' });
  await expect(fix).toBeVisible();
  await editor.apply.press('Tab');
  await expect(fix).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(editor.region).toContainText(/cpu:\s3\.9/);
  await expect(cluster.pod('default/search', 'Running')).toBeVisible({ timeout: 30_000 });
  await expect(card).toHaveCount(0);

  await cluster.pod('default/search', 'Running').getByRole('button').click();
  await expect(scene).toBeHidden();
  const watch = page.getByRole('button', { name: 'Why, step by step' });
  await expectCaptionAfter(page, () => watch.click(), 'search is assigned to worker-');
});

test('the scene of a waiting Pod closes with the view Cluster, and comes back in neither view @release', async ({
  page,
  cluster,
  editor,
}) => {
  await page.clock.install();
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"none"}'));
  await page.goto('/?lang=en&seed=1&details=0');
  const fits = SEARCH.replaceAll('search', 'web').replace('cpu: 5', 'cpu: 1');
  await editor.paste(`${SEARCH}---\n${fits}`);
  const application = page.getByRole('tab', { name: 'Application' });
  // The view changes while the scene makes room for the second Pod, and waits to come back.
  const seen = await application.evaluateHandle((tab: HTMLElement) => {
    const count = { openings: 0, isOpen: false };
    new MutationObserver(() => {
      const isOpen = document.querySelector('[aria-label="Scheduling of search"]') !== null;
      if (isOpen && !count.isOpen) count.openings++;
      if (!isOpen && count.isOpen) tab.click();
      count.isOpen = isOpen;
    }).observe(document.body, { childList: true, subtree: true });
    return count;
  });
  await editor.apply.click();
  const caption = page.locator('[data-id="caption"]');
  await expect(caption).toContainText('1 of 2 desired Pods', { timeout: 60_000 });
  await expect(application).toHaveAttribute('aria-selected', 'true');
  await page.clock.runFor(2000);
  await expect(page.locator('[data-scene]')).toHaveCount(0);

  await page.getByRole('tab', { name: 'Cluster' }).click();
  await expect(cluster.pod('default/web', 'Running')).toBeVisible();
  await page.clock.runFor(2000);
  await expect(caption).not.toContainText('not fit on any node');
  expect(await seen.jsonValue()).toEqual({ openings: 1, isOpen: false });

  await cluster.pod('default/web', 'Running').getByRole('button').click();
  await application.click();
  await page.getByRole('button', { name: 'Why, step by step' }).click();
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveAttribute('aria-selected', 'true');
  await expect(sceneOf(page, 'web')).toBeVisible();
});

test('a presentation shows each beat of scheduling with one key press, in large print @release', async ({
  page,
}) => {
  // A low, wide screen leaves the cards the least room.
  await page.setViewportSize({ width: 1536, height: 730 });
  await page.goto('/?lang=en&seed=1&details=0');
  await page.getByRole('button', { name: 'Present' }).press('Enter');
  await page.getByRole('menuitem', { name: 'This screen' }).press('Enter');
  const caption = page.locator('[data-id="caption"]');
  const scene = sceneOf(page, 'nginx');
  await expect(caption).toContainText('nginx.yaml');
  for (;;) {
    const before = await caption.textContent();
    if (before!.includes('rules out')) break;
    await page.keyboard.press('PageDown');
    await expect(caption).not.toHaveText(before!);
    await page.evaluate(() => window.kubarium.shown());
  }
  await expect(caption).toContainText('The scheduler rules out 3 of 6 nodes.');
  await expect.poll(() => scene.locator('.sched-facts').evaluateAll(cutOff)).toEqual([0, 0, 0]);
  for (const text of [
    'scores the 3 remaining nodes',
    'The highest-scoring nodes are tied at 450 points.',
    'picked at random',
  ]) {
    await page.keyboard.press('PageDown');
    await expect(caption).toContainText(text);
  }
  const winner = await scene.locator('[data-won]').getAttribute('data-node');
  await expect(caption).toContainText(`nginx is assigned to ${winner}`);
  // A workload's chip is an icon beside the name.
  const smallPrint = await scene
    .locator('b, span:not(.workload-chip), small')
    .evaluateAll((all) =>
      all
        .filter((e) => parseFloat(getComputedStyle(e).fontSize) * e.currentCSSZoom < 20)
        .map((e) => e.outerHTML),
    );
  expect(smallPrint).toEqual([]);
  await page.keyboard.press('PageUp');
  await expect(caption).toContainText('The highest-scoring nodes are tied at 450 points.');
});

test('a node that a long affinity rules out shows the whole value of its label @release', async ({
  page,
  editor,
}) => {
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"none"}'));
  await page.goto('/?lang=en&seed=1&details=0');
  const zones =
    '{key: topology.kubernetes.io/zone, operator: In, values: [ap-northeast-2a, ap-northeast-2c]}';
  await editor.paste(`${SEARCH.replace('cpu: 5', 'cpu: 1')}  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - ${zones}
`);
  await editor.apply.click();
  const facts = sceneOf(page, 'search').locator('.sched-facts');
  await expect(facts.first()).toContainText('the node has zone=zone-a', { timeout: 20_000 });
  expect(new Set(await facts.evaluateAll(cutOff))).toEqual(new Set([0]));
});

test('a first paste with Pod affinity shows the Pod that it needs, and offers the opening @release', async ({
  page,
  editor,
}) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  await page.goto('/?lang=en&seed=1&details=0');
  const term =
    '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }';
  const pod = (metadata: string, more = '') =>
    `{ apiVersion: v1, kind: Pod, metadata: ${metadata}, spec: { containers: [{ name: c, image: nginx }], ${more} } }`;
  const affinity = `affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } }`;
  await editor.paste(
    `---\n${pod('{ name: store, labels: { app: db } }')}\n---\n${pod('{ name: web }', affinity)}`,
  );
  // The beat would be over before the checks.
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector('[data-id="scene/schedule"]')) return;
      observer.disconnect();
      void window.kubarium.pause();
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
  await editor.apply.click();
  const caption = page.locator('[data-id="caption"]');
  await expect(caption).toContainText('same hostname as a Pod with app=db', { timeout: 30_000 });
  const facts = sceneOf(page, 'web').locator('[data-verdict="fits"] .sched-facts');
  await expect(facts).toContainText('store');
  await expect.poll(() => facts.evaluateAll(cutOff)).toEqual([0]);
  await expect(page.locator('.sched-stamp.detailed').first()).toBeInViewport({ ratio: 0.99 });
  const opening = page.getByRole('button', { name: 'Watch all steps' });
  await opening.click();
  await expect(caption).toContainText('etcd saves the change', { timeout: 30_000 });
});
