import { expect } from '@playwright/test';
import { toPem } from '../../../../src/engine/api/certificates/placeholders.ts';
import { test } from '../../fixtures/test.ts';

const FACTS = {
  key: 'a',
  subject: '/CN=a',
  issuer: '/CN=a',
  until: 4e15,
  names: ['DNS:shop.example.com'],
};
const SECRET = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'shop' },
  stringData: { 'tls.crt': toPem('CERTIFICATE', FACTS), 'tls.key': toPem('PRIVATE KEY', FACTS) },
};

test('the browser follows the redirect to HTTPS, warns of a self-signed certificate, and shows the lock once it is trusted', async ({
  page,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  await page.goto('/?lang=en&seed=1&paused=1&view=application#template=ingress&wait=40s');
  await page.evaluate(async (secret) => {
    const { kubarium } = window;
    await kubarium.ready;
    await kubarium.apply(secret);
    const tls = '[{"hosts":["shop.example.com"],"secretName":"shop"}]';
    await kubarium.kubectl(`patch ingress shop -p '{"spec":{"tls":${tls}}}'`);
    await kubarium.advance('5s');
    await kubarium.shown();
  }, JSON.stringify(SECRET));
  await byId('visit/open').click();
  await expect(byId('visit/error')).toContainText('the certificate is self-signed');
  await expect(byId('browser/address')).toHaveValue('https://shop.example.com/');
  await byId('browser/lock').click();
  await expect(byId('browser/certificate')).toContainText('default/shop');

  await page.keyboard.press('Escape');
  await byId('certificate/trust').click();
  await byId('stop/5').click();
  await expect(byId('browser/lock')).toHaveAccessibleName('Secure connection');
  await expect(byId('visit/page')).toContainText('X-Forwarded-Proto: https');
});
