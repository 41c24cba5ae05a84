import { expect, it } from 'vitest';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId, byRole } from '../../../tooling/testing/page/queries.ts';
import { WEB_AND_SHELL } from '../../../tooling/testing/webAndShell.ts';

const POD = `{ apiVersion: v1, kind: Pod, metadata: { name: one }, spec: { containers: [{ name: c, image: "nginx:1.27" }] } }`;

it('offers no requests on the first screen, and without a Service adds the example, which one Undo drops', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1&details=0');
  const pods = async () => (await kubarium.kubectl('get pods -o name')).stdout;
  await expectCount(byId('users/send'), 0);
  await kubarium.apply(POD);
  await kubarium.advance('20s');
  await clickId('users/send');
  await expectCount(byId('button/undo-example'), 1);
  await expectCount(byId('users/send'), 0);
  await kubarium.pause();
  await clickId('button/undo');
  await expectCount(byId('users/send'), 1);
  expect(await pods()).toBe('pod/one\n');
});

it('leads from users who are refused to the Ingress without a controller', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1&details=0');
  await kubarium.apply(WEB_AND_SHELL);
  await kubarium.kubectl('create ingress door --class=nginx --rule=shop.example.com/*=web:80');
  await kubarium.advance('40s');
  await clickId('users/send');
  await expectId('users/stop').toBeVisible();
  await kubarium.pause();
  await kubarium.advance('5s');
  await click(byRole('button', 'Look for the cause'));
  await expectOne(byRole('tab', 'Application')).toHaveAttribute('aria-selected', 'true');
});

it('a link to the former Load tab opens the strip, which tells an outage under every view until it is closed', async () => {
  const { kubarium, user } = await openPage(
    '/?lang=en&seed=1&paused=1&view=traffic&tab=load&target=default/web&client=default/shell',
  );
  await kubarium.apply(WEB_AND_SHELL);
  await kubarium.advance('40s');
  await expectOne(byRole('region', 'Traffic lab')).toHaveTextContent('No requests yet');
  await clickId('users/send');
  await expectId('users/stop').toBeVisible();
  await clickId('users/rate');
  await clickId('users/rate/5');
  await expectId('users/rate').toHaveTextContent('5');
  await kubarium.pause();
  await kubarium.advance('20s');
  await expectId('users/headline').toHaveTextContent(/100% succeed.*from Pod shell/);
  await expectId('users/news').toBeEmptyDOMElement();

  await click(byRole('tab', 'Traffic'));
  const breakEndpoint = async () => {
    await clickId('button/break-endpoint');
    await clickId('scene/refuses');
    await kubarium.advance('20s');
    await kubarium.pause();
  };
  await breakEndpoint();
  await expectId('users/headline').toHaveTextContent(/\d+% fail\s*for \d+ s so far/);
  await expectId('users/news').toHaveTextContent('have begun to fail');
  await breakEndpoint();
  await expectId('users/news').toHaveTextContent(/no longer fail.*% failed for \d+ s/);

  await click(byRole('tab', 'Application'));
  await clickId('users/totals');
  await expectOne(byRole('region', 'What Pod shell received')).toHaveTextContent(
    /connection refused.*200.*median/,
  );
  await user.keyboard('{Escape}');
  const now = await kubarium.now();
  await clickId('users/mark/create');
  await expectId('users/headline').toHaveTextContent('100% succeed');
  expect(await kubarium.now()).toBeLessThan(now - 30_000);
  await expectCount(byId('users/mark/delete'), 1);

  await clickId('users/stop');
  await expectCount(byId('users/mark/delete'), 0);
  await clickId('users/close');
  await expectCount(byId('region/traffic'), 0);
});
