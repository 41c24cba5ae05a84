import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test('without the add-on the editor checks a Gateway, Apply offers to enable it, and a fix sets the class @release', async ({
  page,
  editor,
}) => {
  const gateway = (field: string): string =>
    `apiVersion: gateway.networking.k8s.io/v1\nkind: Gateway\nmetadata: { name: edge }\nspec:\n  gatewayClassName: nginx\n  listeners: [{ name: http, protocol: HTTP, port: 80${field} }]\n`;
  await page.goto('/?lang=en&seed=1&pace=max&view=application');
  await page.evaluate(() => window.kubarium.ready);
  const marks = editor.region.locator('.squiggly-error, .squiggly-warning');
  await editor.paste(gateway(', hostnames: a.test'));
  await expect(marks).toHaveCount(1);
  await editor.paste(gateway(''));
  await expect(marks).toHaveCount(0);

  await editor.apply.click();
  await expect(editor.diagnostics).toContainText('The Gateway API add-on');
  await byId(page, 'button/enable-gateway').click();
  await expect(byId(page, 'problem/1')).toContainText('No controller handles the class nginx');
  // The callout moves while the add-on's objects appear, which can happen in the middle of a click.
  await byId(page, 'problem/1').evaluate((callout) =>
    callout.addEventListener('mousedown', () => (callout.style.translate = '0 150px')),
  );
  await byId(page, 'problem/1').getByRole('button', { name: 'Use kubarium' }).click();
  await expect(byId(page, 'Gateway/default/edge')).toContainText('203.0.113.');
});
