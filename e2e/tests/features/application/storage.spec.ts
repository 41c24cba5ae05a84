import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

test('What if… foretells a loss, Try it causes it, and Undo brings the file back', async ({
  page,
}) => {
  const steps = [
    'kubectl create deployment shop --image=nginx:1.27',
    'kubectl rollout status deploy/shop',
    'kubectl exec deploy/shop -- touch /tmp/cart',
  ].map((line) => `do=${encodeURIComponent(line)}`);
  await page.goto(
    `./?lang=en&paused=1&view=application&show=storage&subject=Deployment/default/shop#${steps.join('&')}`,
  );
  await page.waitForFunction(() => 'kubarium' in window);
  await page.evaluate(() => window.kubarium.ready);
  const picture = page.getByRole('region', { name: 'Where the data lives' });
  const table = picture.getByRole('table');
  const press = (name: string) => picture.getByRole('button', { name }).press('Enter');
  await press('the Pod is deleted');
  await expect(table).toContainText(/would be lost.*cart/);
  expect((await (await axeFor(page, '.storage-view')).analyze()).violations).toEqual([]);
  await press('Try it');
  await expect(table).toContainText('Terminating');
  await page.evaluate(() => window.kubarium.advance('40s'));
  await expect(table).toContainText('cart gone');
  await press('Undo');
  await expect(table).toContainText(/lost on restart.*cart$/);
});
