import { expect, it } from 'vitest';
import { click, clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { byId, byRole, bySelector, nth } from '../../../../tooling/testing/page/queries.ts';

it('switches the mode beside the views while users send requests, and keeps the times of those that were tried', async () => {
  const { kubarium } = await openPage(
    '/?lang=en&seed=1&paused=1&details=0&scenario=small#template=load-balancer&wait=30s',
  );
  await expectCount(byId('users/modes'), 0);
  await clickId('users/send');
  await expectId('mode/iptables').toHaveTextContent(/\d+ µs/);
  await kubarium.pause();
  await expectId('mode/userspace').not.toHaveTextContent(/\d+ µs/);
  await click(byRole('radio', 'userspace'));
  await kubarium.advance('3s');
  await expectId('mode/userspace').toHaveTextContent(/\d+ µs/);
  await expectId('mode/iptables').toHaveTextContent(/\d+ µs/);
  const config = await kubarium.kubectl('-n kube-system get configmap kube-proxy -o yaml');
  expect(config.stdout).toMatch(/mode: "?userspace/);
  await click(nth(0, bySelector('[data-part=mode]')));
  await click(byRole('radio', 'ipvs', byId('callout')));
  await kubarium.advance('3s');
  await expectCount(bySelector('[data-id="mode/ipvs"].on'), 2);
});
