import { expect } from '@playwright/test';
import { exposedApp } from '../../../../src/testing/exposedApp.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

test('an opened Service shows who can reach it, and its inputs change the manifest', async ({
  page,
  editor,
  terminal,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  /** Advances the clock until a change has been applied and a caller shows it. */
  const expectResult = (caller: string, text: string) =>
    expect
      .poll(async () => {
        await page.evaluate(() => window.kubarium.advance('2s'));
        return (await byId(`service/caller/${caller}`).allTextContents()).join();
      })
      .toContain(text);
  await page.goto('/?lang=en&seed=1&paused=1&pace=1&panel=terminal');
  await terminal.line.waitFor();
  await page.evaluate(async (text) => {
    await window.kubarium.apply(text);
    await window.kubarium.advance('60s');
  }, exposedApp());
  await terminal.enter('curl web');
  await byId('terminal/service').click();
  await expect(byId('service/caller/client')).toHaveAccessibleName(
    'Cluster, Pod client, web:80: 200 OK. Send again',
  );
  await expect(byId('service/caller/you')).toContainText('closed');

  await byId('service/add/NodePort').press('Enter');
  await expectResult('you', '200 OK');
  await expect(editor.region).toContainText('NodePort');
  await byId('service/add/forward').click();
  await expectResult('forward', '200 OK');

  await byId('service/targetPort').fill('3000');
  await page.keyboard.press('Enter');
  await expectResult('you', 'refused');
  await expect(byId('service/callout')).toContainText('nginx listens on 8080');
  await expect(byId('service/caller/forward')).toContainText('200 OK');
  const axe = await axeFor(page, '[data-id="region/service"]');
  expect((await axe.analyze()).violations).toEqual([]);
  await byId('button/undo').click();
  await expectResult('you', '200 OK');
  await expect(byId('editor/differs')).toBeHidden();

  await byId('service/stop-forward').click();
  await expect(byId('service/add/forward')).toBeVisible();
  await byId('service/type').selectOption('ClusterIP');
  await expectResult('you', 'closed');
  await byId('service/packets').click();
  await expect(page).toHaveURL(/view=traffic/);
});

test('the picture fits above the terminal, and a phone keeps it in view during a fix @release', async ({
  page,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(
    '/?lang=en&seed=1&paused=1&pace=1&details=0&panel=terminal&view=application&show=service&subject=Service/default/web::79',
  );
  await byId('service/gone').waitFor();
  await page.evaluate(async (text) => {
    await window.kubarium.apply(text);
    await window.kubarium.advance('60s');
  }, exposedApp());
  await expect(byId('service/callout')).toContainText('The client calls port 79');
  await expect(page).toHaveURL(/79(@|%40)[\da-f]{8}/);
  await expect(byId('service/packets')).toBeInViewport();
  await expect(page.getByText('Scroll for more')).toBeHidden();
  await page.setViewportSize({ width: 1366, height: 640 });
  await expect(page.getByText('Scroll for more')).toBeInViewport();

  await page.setViewportSize({ width: 390, height: 844 });
  await byId('button/close-panel').click();
  await byId('service/type').scrollIntoViewIfNeeded();
  await expect(byId('service/fix')).toBeInViewport();
  await page.evaluate(() => window.kubarium.play(10));
  await byId('service/fix').click();
  await expect(byId('service/caller/client')).toContainText('200 OK');
  await expect(byId('button/editor')).toHaveAttribute('aria-expanded', 'false');
});

test('an embed shows the port in its link, and keeps the picture during an edit @release', async ({
  page,
}) => {
  await page.goto(
    '/?lang=en&seed=1&paused=1&pace=1&embed=application&show=service&subject=Service/default/web:admin',
  );
  const picture = page.locator('[data-id="region/service"]');
  const apply = (spec: object) =>
    page.evaluate(async (text) => {
      await window.kubarium.apply(text);
      await window.kubarium.advance('60s');
    }, exposedApp({ spec }));
  await expect(picture).toContainText('There is no Service web to show');
  const ports = [
    { name: 'web', port: 80, targetPort: 8080 },
    { name: 'admin', port: 90, targetPort: 8080 },
  ];
  await apply({ ports, type: 'ExternalName', externalName: 'db.example.com' });
  await expect(picture).toContainText('web is only a DNS alias for db.example.com');

  await apply({ ports, type: 'ClusterIP' });
  await expect(picture.locator('[data-id="service/port"]')).toHaveValue('90');
  await picture.getByLabel('Port to show').selectOption('web 80');
  await expect(picture.locator('[data-id="service/port"]')).toHaveValue('80');
  await expect(page.locator('[data-id="link/open"]')).toHaveAttribute('href', /web(:|%3A)web/);

  await page.evaluate(() => window.kubarium.play(10));
  await picture.locator('[data-id="service/add/NodePort"]').click();
  await expect(picture.locator('[data-id="service/door/NodePort"]')).toBeVisible();
  await expect(page.locator('.block-extra')).toBeHidden();
});
