import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function kubectl(page: Page, line: string): Promise<string> {
  return (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout;
}

/** What the caption says after each offer, in Korean and in English. */
const RESULTS = {
  three: /Deployment가 Pod 3개를 유지합니다|The Deployment keeps 3 Pods running/,
  request: /Service를 거쳐 응답했습니다|nginx responded through the Service/,
  break: /nginx를 재시작했습니다|The kubelet restarted nginx/,
};

/** The request plays in the view Application, which leads to the packets and back to the offers. */
async function followRequest(page: Page): Promise<void> {
  await expect(page.locator('.application .request-stops')).toContainText('nginx');
  await byId(page, 'button/scene-link').click();
  await expect(byId(page, 'path/hops')).toContainText(/ClusterIP of nginx|nginx의 ClusterIP/);
  await byId(page, 'button/offers').click();
}

/** Applies the first file, takes offers in an order, and checks what each did. */
async function takeOffers(
  page: Page,
  order: readonly (keyof typeof RESULTS)[],
  uncovered = 'worker-2',
): Promise<void> {
  await byId(page, 'button/apply').click();
  for (const [i, offer] of order.entries()) {
    await expect(page.locator('[data-id^="offer/"]')).toHaveCount(4 - i);
    await expect(byId(page, `offer/${offer}`)).toBeInViewport({ ratio: 1 });
    await byId(page, `${uncovered}/containerd`).click({ trial: true });
    await byId(page, `offer/${offer}`).click();
    if (offer === 'request') await followRequest(page);
    await expect(byId(page, 'caption')).toContainText(RESULTS[offer]);
    const text = { three: 'kubectl delete pod', request: 'kind: Service', break: 'crictl stop' };
    await expect(page.locator('.editor')).toContainText(text[offer]);
  }
  await expect(byId(page, 'region/terminal')).toBeHidden();
}

test('one press runs nginx, and four offers follow Apply without taking the focus', async ({
  page,
  cluster,
  editor,
}) => {
  await page.goto('/?lang=en');
  await expect(editor.region).toContainText('A Kubernetes cluster, live in your tab.');
  await expect(editor.region).toContainText('Press Apply and watch nginx get scheduled.');
  await editor.apply.press('Enter');
  await expect(editor.answers).toHaveText('pod/nginx created');
  await expect(byId(page, 'caption')).toHaveText(
    /^nginx is running on worker-\d\. Choose what to try next\.$/,
  );
  await expect(cluster.pod('default/nginx', 'Running')).toBeVisible();
  const offers = page.getByRole('group', { name: 'What next?' });
  await expect(offers).toBeVisible();
  await expect(editor.apply).toBeFocused();
  for (const name of ['Make it three', 'Send a request', 'Break it', 'Add users']) {
    await page.keyboard.press('Tab');
    await expect(offers.getByRole('button', { name })).toBeFocused();
  }
  expect((await (await axeFor(page, '.editor')).analyze()).violations).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(offers).toBeHidden();
  await expect(editor.apply).toBeFocused();
  await page.keyboard.press('ControlOrMeta+Z');
  await expect(editor.region).toContainText('Press Apply and watch nginx get scheduled.');
});

test('each offer works after the others, in Korean and at another pace @release', async ({
  page,
}) => {
  await page.goto('/?lang=ko&pace=10&details=0');
  await takeOffers(page, ['request', 'break', 'three']);
  const pods = 'get pods -l app=nginx --no-headers';
  await expect(byId(page, 'button/scene-link')).toHaveText('코스 시작하기');
  expect(await kubectl(page, pods)).toMatch(/^(nginx-\S+ +1\/1 +Running.*\n){3}$/);
  await byId(page, 'button/undo').click();
  await expect(byId(page, 'button/redo')).toBeVisible();
  expect(await kubectl(page, pods)).toMatch(/^nginx +1\/1 .*\n$/);
});

const CPUS = 'get node worker-1 worker-2 worker-3 -o jsonpath={..capacity.cpu}';

test('a first visit has workers of three sizes, uses them all and keeps them @release', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&utm_source=class');
  await editor.apply.click();
  await expect(byId(page, 'caption')).toContainText('nginx is running on worker-3.');
  await byId(page, 'offer/three').click();
  await expect(byId(page, 'caption')).toContainText(RESULTS.three);
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  expect(await kubectl(page, CPUS)).toBe('4 6 8');
  const nodes = await kubectl(page, 'get pods -l app=nginx -o jsonpath={..nodeName}');
  expect(new Set(nodes.split(' ')).size).toBe(3);
});

test('a script that comes first gets the default cluster, also after a reload', async ({
  page,
}) => {
  await page.goto('/?lang=en');
  await page.evaluate(() => window.kubarium.ready.then(window.kubarium.keep));
  await page.reload();
  expect(await kubectl(page, CPUS)).toBe('4 4 4');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('Apply and the offers are in view, and the node of the Pod stays uncovered', async ({
    page,
    editor,
  }) => {
    // Among equal workers, the moment of the click would decide which one the offers point at.
    await page.goto('/?lang=en&pace=10&details=0&scenario=mixed');
    await expect(editor.apply).toBeInViewport({ ratio: 1 });
    await takeOffers(page, ['request'], 'worker-3');
    await expect(page.getByRole('group', { name: 'What next?' })).toHaveAttribute(
      'data-side',
      'apart',
    );
  });
});

test("ubuntu's restarts are explained on the map, fixed in one press and undone in one @release", async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en');
  await editor.region.getByRole('button', { name: 'ubuntu.yaml' }).click();
  await expect(editor.region).not.toContainText(/live in your tab|CrashLoopBackOff/);
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(byId(page, 'caption')).toContainText('ubuntu keeps restarting.');
  await expect(page.getByRole('button', { name: /sleep infinity/ })).toHaveCount(1);
  await page.getByRole('group', { name: 'Restart loop' }).getByText('sleep infinity').click();
  await expect(editor.region).toContainText('command: ["sleep", "infinity"]');
  await expect(editor.region).toContainText('This action deletes the Pod and creates it again');
  await expect(editor.answers).toHaveText('pod/ubuntu created');
  const command = 'get pod ubuntu -o jsonpath={.metadata.name}{.spec.containers[0].command}';
  expect(await kubectl(page, command)).toBe('ubuntu["sleep","infinity"]');
  await page.keyboard.press('ControlOrMeta+Z');
  await expect(byId(page, 'button/redo')).toBeVisible();
  await expect(editor.region).not.toContainText('command: [');
  await byId(page, 'button/redo').click();
  await expect(editor.region).toContainText('command: [');
  await page.keyboard.press('ControlOrMeta+Z');
  await expect(byId(page, 'button/redo')).toBeVisible();
  expect(await kubectl(page, command)).toBe('ubuntu');
});

test('the selection is in the address, and the address selects @release', async ({
  page,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=1&pace=1#Node/worker-2');
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: 'worker-2' })).toBeVisible();
  await cluster.node('worker-1').getByRole('button').first().click();
  await expect(inspector.getByRole('heading', { name: 'worker-1' })).toBeVisible();
  await expect(page).toHaveURL(/#Node\/worker-1$/);
});
