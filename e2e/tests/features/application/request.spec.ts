import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { expectCaptionAfter } from '../../fixtures/expectCaptionAfter.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test('a request goes from stop to stop through the shop, and a curl stops at the gate that drops it', async ({
  page,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1&view=application#template=shop&wait=90s');
  await page.evaluate(() => window.kubarium.ready);
  const address = byId(page, 'browser/address');
  const caption = byId(page, 'caption');
  await expect(address).toHaveValue('books.example.com/');
  await address.fill('ftp://books.example.com/');
  await address.press('Enter');
  await expect(byId(page, 'visit/error')).toContainText('Only HTTP and HTTPS');

  await address.fill('books.example.com/books/');
  await address.press('Enter');
  await byId(page, 'stop/1').click();
  await expect(caption).toContainText('The Ingress bookshop has a rule for books.example.com/');
  await expect(byId(page, 'browser/status')).toHaveText('waiting');
  for (const sentence of [
    'The Service web lists 2 ready Pods',
    'forwards the request to catalog:5678',
    'pick one of 2 ready Pods',
    'Rule 1 in only-web permits traffic from web on port 5678',
    'returns 200',
    'returns along the same path',
  ]) {
    await page.keyboard.press('.');
    await expect(caption).toContainText(sentence);
  }
  await expect(byId(page, 'request/dot')).toContainText('200 OK');
  await expect(byId(page, 'visit/page')).toHaveText('312 books in stock');
  await expect(byId(page, 'browser/requests')).toContainText('answered by catalog');

  await byId(page, 'stop/4').click();
  await page.getByRole('button', { name: 'Look inside the request' }).click();
  await expect(page.getByRole('list', { name: 'Hops' })).toContainText('ClusterIP of catalog');
  const back = page.getByRole('button', { name: 'Back to the application' });
  await expectCaptionAfter(page, () => back.click(), 'pick one of 2 ready Pods');

  await page.evaluate(() =>
    window.kubarium.kubectl(
      'kubectl run guest --image=curlimages/curl --restart=Never -n bookshop -- curl catalog:5678',
    ),
  );
  await page.evaluate(() => window.kubarium.advance('15s'));
  await expect(byId(page, 'stop/1')).toContainText('From guest');
  await byId(page, 'stop/3').click();
  await expect(caption).toContainText('No rule in only-web allows traffic from guest on port 5678');
  await expect(byId(page, 'request/cross')).toHaveClass(/denied/);

  await page.evaluate(() => window.kubarium.kubectl('kubectl -n bookshop delete netpol only-web'));
  await expect(byId(page, 'request/cross')).toHaveCount(0);
  await expect(byId(page, 'browser')).toContainText('Before your change: 200');
});
