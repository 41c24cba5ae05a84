import { expect, it } from 'vitest';
import { click, clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { byId, bySelector } from '../../../../tooling/testing/page/queries.ts';

const PAGE = '/?lang=en&seed=1&paused=1&details=0&scenario=small';

it('breaks and repairs DNS from its label, which turns red meanwhile', async () => {
  const { kubarium } = await openPage(PAGE);
  await click(bySelector('[data-part=coredns]'));
  await clickId('button/break-dns');
  await expectCount(byId('callout'), 0);
  await kubarium.advance('20s');
  await expectId('part/coredns').toHaveClass('down');
  await click(bySelector('[data-part=coredns]'));
  await clickId('button/mend-dns');
  await expectCount(byId('button/mend-dns'), 0);
  await kubarium.advance('30s');
  await expectId('part/coredns').not.toHaveClass('down');
  await clickId('button/undo');
  await expectId('caption').toHaveTextContent('Undone: repairing CoreDNS.');
});

it('stops and starts the control plane from its label', async () => {
  const { kubarium } = await openPage(PAGE);
  await click(bySelector('[data-part=controlPlane]'));
  await clickId('power/control-plane');
  await expectId('caption').toHaveTextContent('You stop the control plane.');
  await kubarium.advance('20s');
  await expectId('power/control-plane').toHaveTextContent('Start the control plane');
  await clickId('power/control-plane');
  await kubarium.advance('30s');
  expect((await kubarium.kubectl('get nodes')).exitCode).toBe(0);
});
