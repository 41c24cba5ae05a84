import { it } from 'vitest';
import { click, clickId, fill } from '../../../../tooling/testing/page/actions.ts';
import { expectCaption, expectCaptionAfter } from '../../../../tooling/testing/page/captions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole } from '../../../../tooling/testing/page/queries.ts';
import { toPem } from '../../../../engine/api/certificates/placeholders.ts';

const PAUSED = '/?lang=en&seed=1&paused=1&view=application';

it('a request goes from stop to stop through the shop, and a curl stops at the gate that drops it', async () => {
  const { kubarium, user } = await openPage(`${PAUSED}#template=shop&wait=90s`);
  const visit = async (address: string) => {
    await fill(byId('browser/address'), address);
    await user.keyboard('{Enter}');
  };
  await expectId('browser/address').toHaveValue('books.example.com/');
  await visit('ftp://books.example.com/');
  await expectId('visit/error').toHaveTextContent('Only HTTP and HTTPS');

  await visit('books.example.com/books/');
  await clickId('stop/1');
  await expectCaption('The Ingress bookshop has a rule for books.example.com/');
  await expectId('browser/status').toHaveTextContent(/^waiting$/);
  for (const sentence of [
    'The Service web lists 2 ready Pods',
    'forwards the request to catalog:5678',
    'pick one of 2 ready Pods',
    'Rule 1 in only-web permits traffic from web on port 5678',
    'returns 200',
    'returns along the same path',
  ]) {
    await user.keyboard('.');
    await expectCaption(sentence);
  }
  await expectId('request/dot').toHaveTextContent('200 OK');
  await expectId('visit/page').toHaveTextContent(/^312 books in stock$/);
  await expectId('browser/requests').toHaveTextContent('answered by catalog');

  await clickId('stop/4');
  await click(button('Look inside the request'));
  await expectOne(byRole('list', 'Hops')).toHaveTextContent('ClusterIP of catalog');
  const back = button('Back to the application');
  await expectCaptionAfter(() => click(back), 'pick one of 2 ready Pods');

  await kubarium.kubectl(
    'run guest --image=curlimages/curl --restart=Never -n bookshop -- curl catalog:5678',
  );
  await kubarium.advance('15s');
  await expectId('stop/1').toHaveTextContent('From guest');
  await clickId('stop/3');
  await expectCaption('No rule in only-web allows traffic from guest on port 5678');
  await expectId('request/cross').toHaveClass('denied');

  await kubarium.kubectl('-n bookshop delete netpol only-web');
  await expectCount(byId('request/cross'), 0);
  await expectId('browser').toHaveTextContent('Before your change: 200');
});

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

it('the browser follows the redirect to HTTPS, warns of a self-signed certificate, and shows the lock once it is trusted', async () => {
  const { kubarium, user } = await openPage(`${PAUSED}#template=ingress&wait=40s`);
  await kubarium.apply(JSON.stringify(SECRET));
  const tls = '[{"hosts":["shop.example.com"],"secretName":"shop"}]';
  await kubarium.kubectl(`patch ingress shop -p '{"spec":{"tls":${tls}}}'`);
  await kubarium.advance('5s');
  await clickId('visit/open');
  await expectId('visit/error').toHaveTextContent('the certificate is self-signed');
  await expectId('browser/address').toHaveValue('https://shop.example.com/');
  await clickId('browser/lock');
  await expectId('browser/certificate').toHaveTextContent('default/shop');

  await user.keyboard('{Escape}');
  await clickId('certificate/trust');
  await clickId('stop/5');
  await expectId('browser/lock').toHaveAccessibleName('Secure connection');
  await expectId('visit/page').toHaveTextContent('X-Forwarded-Proto: https');
});
