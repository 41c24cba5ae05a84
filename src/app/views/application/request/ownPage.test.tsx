import { expect, it } from 'vitest';
import { click, clickId, fill, selectOption } from '../../../../tooling/testing/page/actions.ts';
import { expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole, bySelector } from '../../../../tooling/testing/page/queries.ts';
import { task } from '../../../../tooling/testing/page/task.ts';
import { PLAIN_TERMINAL } from '../../../../tooling/testing/page/terminal.ts';

const page = byId('visit/page');

const INDEX = `<h1 onclick="alert(1)">Cafe<img src="https://example.com/a.png" onerror="alert(1)"></h1>
<script>alert(1)</script><iframe src="https://example.com"></iframe><style>* { color: red }</style>
<a href="javascript:alert(1)">Script</a> <a href="order.html">Order</a>`;

const ORDER = `<form method="post" action="/echo">
<p>Name <input name="action" autofocus onfocus="alert(1)"></p>
<p>Size <select name="size"><option>S</option><option>L</option></select></p>
<p><input type="checkbox" name="milk"> Milk <input type="hidden" name="table" value="7"></p>
<textarea name="note">a
b</textarea> <input type="password" name="pin" value="1">
<button name="pay" value="cash" formaction="https://example.com">Pay</button></form>
<form action="/?old"><input name="q" value="a b"><input type="submit" value="Search"></form>`;

const CONFIG = `server {
  listen 80;
  root /usr/share/nginx/html;
  location /echo { proxy_pass http://127.0.0.1:8080; }
}`;

const mount = (mountPath: string, subPath: string) => ({ name: 'site', mountPath, subPath });

const SITE = [
  {
    kind: 'ConfigMap',
    data: { index: INDEX, order: ORDER, long: `<p>${'word '.repeat(900)}`, config: CONFIG },
  },
  {
    kind: 'Pod',
    spec: {
      volumes: [{ name: 'site', configMap: { name: 'site' } }],
      containers: [
        {
          name: 'nginx',
          image: 'nginx:1.27',
          volumeMounts: [
            mount('/usr/share/nginx/html/index.html', 'index'),
            mount('/usr/share/nginx/html/order.html', 'order'),
            mount('/usr/share/nginx/html/long.html', 'long'),
            mount('/etc/nginx/conf.d/default.conf', 'config'),
          ],
        },
        { name: 'echo', image: 'traefik/whoami', args: ['--port=8080'] },
      ],
    },
  },
].map((object) => ({ apiVersion: 'v1', metadata: { name: 'site' }, ...object }));

it("the browser follows a ConfigMap page's links and sends its forms, and inserts none of its markup", async () => {
  const { kubarium, user } = await openPage('/?lang=en&seed=1&paused=1&view=application');
  await kubarium.apply(SITE.map((object) => JSON.stringify(object)).join('\n---\n'));
  await kubarium.advance('20s');
  const visit = async (path: string) => {
    await fill(byId('browser/address'), `pod/site:80${path}`);
    await user.keyboard('{Enter}');
  };
  const foreign = bySelector(
    'a, img, script, iframe, style, [onclick], [onfocus], [autofocus], [formaction], [action]',
    page,
  );
  await visit('/');
  await expectOne(page).toHaveTextContent(/^CafeScript Order$/);
  expect(foreign()).toEqual([]);
  await click(button('Script', page));
  await expectId('visit/error').toHaveTextContent('Only HTTP and HTTPS');

  await visit('/');
  await click(button('Order', page));
  await fill(byRole('textbox', 'Name', page), '김 & Lee');
  expect(foreign()).toEqual([]);
  await expectOne(byRole('textbox', 'pin', page)).toHaveClass('browser-password');
  await selectOption(byRole('combobox', 'Size', page), 'L');
  await click(byRole('checkbox', 'Milk', page));
  await click(button('Pay', page));
  await expectOne(page).toHaveTextContent(
    /POST \/echo .* action=%EA%B9%80\+%26\+Lee&size=L&milk=on&table=7&note=a%0D%0Ab&pin=1&pay=cash$/,
  );

  await visit('/long.html');
  await expectId('visit/cut').toHaveTextContent(/^Only the first 4.000 characters/);

  await visit('/order.html');
  await click(button('Search', page));
  await expectId('browser/address').toHaveValue('pod/site:80/?q=a+b');

  for (const id of ['button/cluster', 'button/new-cluster', 'scenario/default']) await clickId(id);
  await kubarium.kubectl('run web --image=nginx:1.27');
  await expectId('browser/address').toHaveValue('');
});

it("a lesson's button sends the request that it shows, and the cart is lost with its Pod", async () => {
  const { kubarium } = await openPage('/?lang=en&lesson=write-claim&pace=10', {
    stored: PLAIN_TERMINAL,
  });
  await expectId('browser/response').toHaveTextContent('GET /cache/cart → 404The cart is empty.');
  await expectId('tab/browser').toHaveAttribute('aria-selected', 'true');
  await expectOne(page).toHaveTextContent('Corner Books');
  // The second press comes while the first one's request is being sent.
  for (const name of [/^Look in the cart/, /^Put a book in ?POST \/cache\/cart ?book$/])
    (button(name)()[0] as HTMLElement).click();
  await expectOne(task).toHaveAttribute('data-phase', 'done');
  await expectId('browser/response-body').toHaveTextContent('book');

  await clickId('lesson/continue');
  await expectId('tab/terminal').toHaveAttribute('aria-selected', 'true');
  await kubarium.kubectl('delete pod -l app=cart --wait=false');
  await kubarium.advance('20s');
  await expectOne(task).toHaveAttribute('data-phase', 'done');
  await expectId('browser/response').toHaveTextContent('The cart is empty.');
});

it("a lesson's button says why its request did not reach the app, and not that the cart is empty", async () => {
  const { kubarium } = await openPage('/?lang=en&lesson=write-ingress&pace=10', {
    stored: PLAIN_TERMINAL,
  });
  const look = async () => {
    await clickId('tab/browser');
    await click(button(/^Look in the cart/));
  };
  const route = async (path: string) => {
    await kubarium.kubectl('delete ingress shop --ignore-not-found');
    await kubarium.kubectl(`create ingress shop --rule=shop.example.com${path}=web:80`);
    await kubarium.advance('70s');
  };
  await look();
  await expectId('browser/response').toHaveTextContent('GET /cache/cart → Unknown host');
  await route('/');
  await look();
  await expectId('browser/response').toHaveTextContent(/→ 404<html>/);
  await route('/cache/cart');
  await look();
  await expectId('browser/response').toHaveTextContent('→ 404The cart is empty.');
});
