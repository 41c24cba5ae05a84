import { expect, it } from 'vitest';
import { click, clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCaption } from '../../../../tooling/testing/page/captions.ts';
import { expectCount, expectId } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { byId, byRole, bySelector } from '../../../../tooling/testing/page/queries.ts';

it('the empty view runs the shop, and the strip and the address follow', async () => {
  const { kubarium } = await openPage('/?lang=en&view=application&details=0&pace=10', {
    elementHeight: 800,
  });
  await clickId('button/run-shop');
  await expectCaption('is up: 5 Pods are ready behind 3 Services');
  await expectCount(bySelector('.workload-chip', byId('strip')), 5);
  await click(byRole('tab', /^Who may talk$/));
  await expect.poll(() => location.href).toContain('show=matrix');

  await kubarium.fault({ kind: 'stop', target: 'cp-2', how: 'power' });
  await expectId('strip').toHaveTextContent('cp-2 down');

  await clickId('button/open-cluster');
  await expect.poll(() => location.href).not.toContain('show=');
});
