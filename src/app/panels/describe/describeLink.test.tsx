import { it } from 'vitest';
import { clickId } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectId } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byRole } from '../../../tooling/testing/page/queries.ts';

it('names the assumed cost of a request during a spike, and offers to describe the image', async () => {
  const { kubarium } = await openPage(
    '/?lang=en&seed=1&paused=1&details=0&scenario=small#template=load-balancer&wait=30s',
  );
  const { session } = await import('../../base/session/session.ts');
  const command = ['curl', 'http://203.0.113.10/'];
  await session.order({
    ask: 'command',
    command: { do: 'load', command, perSecond: 2, spike: true },
  });
  await kubarium.advance('3s');
  await expectId('caption').toHaveTextContent(
    'shop keeps up with the spike, if a request costs 0.2 ms of CPU time.',
  );
  await expectId('button/scene-link').toHaveTextContent('Describe what it does');
  await clickId('button/scene-link');
  await expectCount(byRole('dialog'), 1);
});
