import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chooseEntry, choosePace, openPlace } from '../../fixtures/places.ts';

const AWAKE = `apiVersion: v1
kind: Pod
metadata: { name: ubuntu }
spec:
  containers: [{ name: ubuntu, image: "ubuntu:20.04", command: [sleep, infinity] }]
`;

const byId = (page: Page, id: string): Locator => page.locator(`[data-id="${id}"]`);

/** Saves a picture to look at when `KUBARIUM_SHOTS` is set. */
async function shot(page: Page, name: string): Promise<void> {
  if (!process.env['KUBARIUM_SHOTS']) return;
  await page.screenshot({
    path: `test-results/shots/class-${name}-${page.viewportSize()?.width}.png`,
  });
}

test.describe('a class in Korean at 1280 × 720', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('a change of an immutable field is refused, and one press creates the Pod again @release', async ({
    page,
  }) => {
    await page.goto('/?lang=ko&seed=1&pace=10');
    const pod = byId(page, 'Pod/default/ubuntu');
    const caption = byId(page, 'caption');
    await byId(page, 'button/apply').click();
    await expect(caption).toContainText(/지금:.*(Completed|CrashLoopBackOff) 1개/);
    await choosePace(page, 'story');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate((text) => navigator.clipboard.writeText(text), AWAKE);
    await page.getByRole('textbox', { name: /YAML/ }).focus();
    await page.locator('.monaco-editor').first().waitFor();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.press('ControlOrMeta+V');
    await byId(page, 'button/apply').click();
    await expect(caption).toContainText(
      /검증에서 거부되었습니다\(422\).*pod updates may not change fields.*지우고 다시 만드세요/,
    );
    await expect(page.locator('.caption .hop.fail')).toHaveText('2');
    const again = page.getByRole('button', { name: '지우고 다시 만들기' });
    await expect(again).toBeInViewport({ ratio: 1 });
    await shot(page, 'refused');
    await again.click();
    await choosePace(page, 10);
    await expect(page.getByRole('list', { name: '응답' })).toHaveText('pod/ubuntu created');
    await expect(pod).toHaveAccessibleName(/Running, 준비 1\/1/);
    await expect(page.getByRole('heading', { name: 'ubuntu' })).toBeVisible();
  });

  test('a presentation starts paused at hop 1, follows keys, has notes and shares its hop', async ({
    page,
  }) => {
    await page.goto('/?lang=ko&seed=1');
    const caption = byId(page, 'caption');
    const number = page.locator('h1 .hop');
    await byId(page, 'button/apply').click();
    await expect(page.locator('.caption .hop')).toBeVisible();
    await chooseEntry(page, 'present/screen');
    await expect(byId(page, 'hop/25')).toBeVisible();
    await expect(number).toHaveText('1');
    await expect(byId(page, 'button/play')).toHaveAccessibleName('재생');
    for (const [key, n] of [
      ['PageDown', '2'],
      ['Space', '3'],
      ['PageUp', '2'],
      ['End', /\d\d/],
      ['Home', '1'],
    ] as const) {
      await page.keyboard.press(key);
      await expect(number).toHaveText(n);
    }
    await page
      .getByRole('button', { name: /BackOff/ })
      .first()
      .click();
    await expect(caption).toContainText('재시작 간격');
    for (const id of ['share', 'leave', 'step-back'])
      await expect(byId(page, `button/${id}`)).toBeInViewport({ ratio: 1 });
    await shot(page, 'present');

    const opened = page.waitForEvent('popup');
    await byId(page, 'presenter/more').click();
    await byId(page, 'button/notes').click();
    const notes = await opened;
    await notes.getByRole('button', { name: /배정을 기다리는 Pod/ }).click();
    await expect(byId(notes, 'caption')).toContainText('배정을 기다리는 Pod');
    await expect(notes.getByText(/노드로 worker-\d. 고릅니다/)).toBeInViewport({ ratio: 1 });
    await expect(notes.locator('.mirror .b-kube-scheduler.live')).toBeInViewport();
    await shot(notes, 'notes');
    await notes.close();

    const n = await number.innerText();
    await chooseEntry(page, 'share/link');
    const link = await page.getByRole('textbox', { name: '이 순간의 링크' }).inputValue();
    await page.goto('about:blank');
    await page.goto(link);
    await expect(caption).toContainText('배정을 기다리는 Pod');
    await expect(page.locator('.caption .hop')).toHaveText(n);
  });
});

test('a group of hops has one caption and opens on demand @release', async ({ page }) => {
  await page.goto('/?lang=ko&seed=1');
  await byId(page, 'button/apply').click();
  await openPlace(page, 'pace');
  await byId(page, 'pace/more').click();
  await byId(page, 'reading/fast').click();
  await byId(page, 'button/steps').click();
  const [n = ''] = (await page.getByRole('menuitem').last().innerText()).split('.');
  await shot(page, 'steps');
  await page.getByRole('menuitem', { name: new RegExp(`^${n}\\.`) }).click();
  await expect(page.locator('.caption .hop')).toHaveText(n);
});

/** Returns the size on the screen of the smallest visible text of the map, px. */
function smallestText(page: Page): Promise<number> {
  return page.locator('.react-flow__viewport').evaluate((map) => {
    const zoom = new DOMMatrix(getComputedStyle(map).transform).a;
    const texts = [...map.querySelectorAll('*')].filter(
      (el) =>
        el.checkVisibility() &&
        [...el.childNodes].some((n) => n instanceof Text && n.data.trim() !== ''),
    );
    return zoom * Math.min(...texts.map((el) => Number.parseFloat(getComputedStyle(el).fontSize)));
  });
}

test('in a lesson at 1280 × 720 the map is whole and legible, and a node is powered off by left clicks @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?lang=ko&lesson=node');
  await expect(byId(page, 'caption')).toContainText('안내');
  const details = page.locator('.inspector');
  await expect(details).toContainText('worker-1');
  const node = byId(page, 'Node/worker-3');
  await expect(node).toHaveAccessibleName(/Ready/);
  for (const tab of ['', 'terminal']) {
    if (tab !== '') await byId(page, `tab/${tab}`).click();
    await expect(node).toBeInViewport({ ratio: 1 });
    await expect.poll(() => smallestText(page)).toBeGreaterThanOrEqual(11);
    await shot(page, `lesson-${tab}`);
  }
  await node.getByRole('button').first().click();
  await page.getByRole('button', { name: '전원 끄기', exact: true }).click();
  await expect(node).toContainText('전원 꺼짐');
});

test('the lines of a deleted Pod disappear with it @release', async ({ page, cluster }) => {
  await page.goto('/?lang=en&seed=1&pace=10');
  await expect(cluster.node('worker-1')).toHaveAccessibleName(/Ready/);
  await page.evaluate(() => window.kubarium.kubectl('kubectl create deployment web --image=nginx'));
  await cluster.pod('default/web-.*', 'Running').click();
  // The inspector moves another Pod under the pointer, whose lines would be shown instead.
  const deleteButton = page.getByRole('button', { name: /^Delete/ });
  await deleteButton.hover();
  await expect(page.locator('.kinlines')).toHaveCount(1);
  await deleteButton.click();
  await expect(page.locator('.kinlines')).toHaveCount(0);
});
