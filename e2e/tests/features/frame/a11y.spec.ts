import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

test.use({ idleLoads: 'monaco' });

const STANDARD = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
/** The strip needs users, so `usersMap.spec.ts` audits it. */
const PANELS = ['terminal', 'controlplane', 'rules', 'sequence', 'lessons', 'timeline'] as const;
const DIALOGS = ['newCluster', 'profile', 'share', 'keys', 'files', 'templates'] as const;
const MENUS = ['cluster', 'pace', 'present', 'share', 'language', 'namespaces'];

const WEB = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;

/** Records a soft failure when axe finds a violation within a selector. */
async function expectNoBarrier(page: Page, place: string, selector = 'body'): Promise<void> {
  const axe = await axeFor(page, selector);
  const { violations } = await axe.withTags(STANDARD).analyze();
  const found = violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.html}`));
  expect.soft(found, place).toEqual([]);
}

function byId(page: Page, id: string): Locator {
  return page.locator(`[data-id="${id}"]`);
}

for (const query of ['lang=en&theme=light', ...sweep(['lang=ko&theme=dark'], [])]) {
  test(`no panel, dialog or menu has a barrier (${query})`, async ({ page }) => {
    await page.goto(`/?${query}&seed=1&paused=1`);
    await page.evaluate(async (yaml) => {
      await window.kubarium.apply(yaml);
      await window.kubarium.advance('30s');
    }, WEB);
    await page.locator('.editor-text').hover();
    await page.locator('.monaco-editor').first().waitFor();
    await expectNoBarrier(page, 'page');
    for (const panel of PANELS) {
      await openPlace(page, panel);
      await expect(byId(page, `region/${panel}`)).toBeVisible();
      await expect(byId(page, `region/${panel}`).locator('.skeleton')).toHaveCount(0);
      await expectNoBarrier(page, panel, `[data-id="region/${panel}"]`);
    }
    await byId(page, 'tab/cluster').click();
    await byId(page, 'Pod/default/web').locator('button').first().click();
    for (const tab of await page.locator('.inspector [role=tab]').all()) {
      await tab.click();
      await expectNoBarrier(page, `inspector, ${await tab.textContent()}`, '.inspector');
    }
    for (const menu of MENUS) {
      await byId(page, `button/${menu}`).click();
      await page.getByRole('menu').waitFor();
      await expectNoBarrier(page, `menu ${menu}`, '[role=menu]');
      await page.keyboard.press('Escape');
    }
    for (const dialog of DIALOGS) {
      await openPlace(page, dialog);
      await page.getByRole('dialog').waitFor();
      await expectNoBarrier(page, `dialog ${dialog}`, '[role=dialog]');
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toHaveCount(0);
    }
    await byId(page, 'button/visit').click();
    await byId(page, 'browser/address').waitFor();
    await expectNoBarrier(page, 'application', '.map-area');
  });
}

test('a window at 200 % has every panel in one column @release', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 450 });
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  for (const panel of PANELS) {
    await openPlace(page, panel);
    await expect(byId(page, `region/${panel}`)).toBeInViewport();
    await expect(byId(page, `region/${panel}`).locator('.skeleton')).toHaveCount(0);
    await expectNoBarrier(page, panel, `[data-id="region/${panel}"]`);
  }
  await byId(page, 'button/close-panel').click();
  await openPlace(page, 'cluster');
  await expectNoBarrier(page, 'map and editor');
  await byId(page, 'button/settings').click();
  await expect(byId(page, 'button/pace')).toBeInViewport();
  await expect(byId(page, 'button/cluster')).toBeInViewport();
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(width).toBe(720);
});

test('? lists the keys, and keys move through the map @release', async ({ page, cluster }) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.keyboard.press('?');
  const list = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(list).toContainText('Play or pause');
  await page.keyboard.press('Escape');
  await expect(list).toHaveCount(0);
  await cluster.region.focus();
  await page.keyboard.press('ArrowDown');
  const first = page.locator(':focus');
  await expect(cluster.region.locator('button:focus')).toHaveCount(1);
  await byId(page, 'cp-1/etcd').locator('> button').focus();
  const from = await first.evaluate((e) => e.parentElement?.dataset['id']);
  await page.keyboard.press('ArrowDown');
  const to = await first.evaluate((e) => e.parentElement?.dataset['id']);
  expect(to).not.toBe(from);
  await page.keyboard.press('m');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(byId(page, to!).locator('> button')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(byId(page, 'button/close-inspector')).toBeVisible();
});

test('the keyboard alone applies the template, and finds out of the editor', async ({
  page,
  editor,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=1&pace=10');
  await editor.region.locator('.editor-text').hover();
  await editor.region.locator('.monaco-editor').first().waitFor();
  const reach = async (target: Locator): Promise<void> => {
    const there = (): Promise<boolean> => target.evaluate((e) => e === document.activeElement);
    for (let i = 0; i < 99 && !(await there()); i++) await page.keyboard.press('Tab');
    await expect(target).toBeFocused();
  };
  await reach(editor.text);
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(editor.answers).toContainText('pod/ubuntu created');
  await page.keyboard.press('Escape');
  await reach(page.locator('[data-id="tab/history"]'));
  await expect(cluster.pod('default/ubuntu')).toBeVisible();
});
