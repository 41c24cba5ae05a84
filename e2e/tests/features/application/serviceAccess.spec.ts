import { expect } from '@playwright/test';
import { exposedApp } from '../../../../src/tooling/testing/exposedApp.ts';
import { test } from '../../fixtures/test.ts';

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
