import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const SSD = `apiVersion: v1
kind: Pod
metadata: { name: fast }
spec:
  nodeSelector: { disk: ssd }
  containers: [{ name: c, image: "nginx:1.27" }]
`;

test('a table shows every score, and a cell its formula, in Korean too @release', async ({
  page,
}) => {
  await page.goto('/?lang=ko&seed=1&paused=1');
  await page.evaluate(async (yaml) => {
    await window.kubarium.ready;
    await window.kubarium.apply(yaml.replace('  nodeSelector: { disk: ssd }\n', ''));
    await window.kubarium.advance('5s');
  }, SSD);
  await page.locator('[data-id="Pod/default/fast"]').getByRole('button').first().click();
  await page.getByRole('tab', { name: '이유' }).click();
  await page.locator('[data-id="button/why"]').click();
  const why = page.locator('[data-id="region/why"]');
  await why.getByRole('button', { name: /^NodeResourcesFit, worker-2: \d+$/ }).click();
  const pane = page.getByRole('region', { name: 'NodeResourcesFit, worker-2' });
  await expect(pane).toContainText('할당 가능한 cpu');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'TaintToleration, worker-2' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(why).toBeHidden();
});

test('a preemption is shown: candidates, victims, the nominated node @release', async ({
  page,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(async () => {
    const pod = (name: string, priority: string): string => `---
apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  ${priority}
  terminationGracePeriodSeconds: 5
  containers: [{ name: c, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
`;
    await window.kubarium.ready;
    await window.kubarium.apply(`apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: vip }
value: 1000
`);
    for (const n of ['a', 'b', 'c']) await window.kubarium.apply(pod(n, ''));
    await window.kubarium.advance('20s');
    await window.kubarium.apply(pod('vip', 'priorityClassName: vip'));
    await window.kubarium.advance('5s');
  });
  await cluster.pod('default/vip', 'Running').getByRole('button').first().click();
  await page.getByRole('tab', { name: 'Why' }).click();
  await page.getByRole('tabpanel').getByRole('button', { name: 'Why, node by node' }).click();
  const told = page.getByRole('region', { name: 'Preemption' });
  await expect(told).toContainText(/worker-\d is nominated/);
  await expect(page.getByRole('region', { name: 'Attempts' })).toContainText(
    'scheduled to worker-',
  );
});

const EVEN = `apiVersion: apps/v1
kind: Deployment
metadata: { name: even }
spec:
  replicas: 3
  selector: { matchLabels: { app: even } }
  template:
    metadata: { labels: { app: even } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: even } }
      containers: [{ name: c, image: "nginx:1.27" }]
`;

test('spreading: a cordoned node holds a Pod back, the map shows why, uncordon lets it in @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(async (yaml) => {
    await window.kubarium.ready;
    await window.kubarium.kubectl('cordon worker-3');
    await window.kubarium.apply(yaml);
    await window.kubarium.advance('10s');
  }, EVEN);
  const held = page.getByRole('listitem', { name: /^Pod default\/even-.*, Pending/ });
  const running = page.getByRole('listitem', { name: /^Pod default\/even-.*, Running/ });
  await expect(running).toHaveCount(2);
  await expect(held).toHaveCount(1);
  await held.getByRole('button').first().click();
  await page.getByRole('tab', { name: 'Why' }).click();
  await page.getByRole('tabpanel').getByRole('button', { name: 'Why, node by node' }).click();
  const why = page.getByRole('region', { name: 'Why', exact: true });
  await expect(why).toContainText("2 node(s) didn't match pod topology spread constraints");
  await why.getByRole('button', { name: 'PodTopologySpread, 2: rejects' }).click();
  await why.getByRole('button', { name: 'Walk through it on the map' }).click();
  await why.getByRole('button', { name: /^PodTopologySpread/ }).click();
  await expect(why).toContainText('PodTopologySpread rejects 2 nodes, 0 left');
  await expect(page.locator('[data-id="Fate/worker-3"]')).toContainText('NodeUnschedulable');
  await page.keyboard.press('ArrowLeft');
  await expect(why).toContainText('TaintToleration rejects 3 nodes');
  await why.getByRole('button', { name: 'Close' }).click();
  await page.evaluate(async () => {
    await window.kubarium.kubectl('uncordon worker-3');
    await window.kubarium.advance('20s');
  });
  await expect(held).toHaveCount(0);
});
