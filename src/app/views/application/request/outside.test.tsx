import { it } from 'vitest';
import { clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectId } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { WEB_AND_SHELL } from '../../../../tooling/testing/webAndShell.ts';

it('a request from the browser outside', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1');
  await kubarium.apply(WEB_AND_SHELL);
  await kubarium.advance('40s');
  await clickId('button/visit');
  await expectId('browser/address').toHaveAccessibleName('Address');
  await expectId('browser/address').toHaveDisplayValue(/^[\d.:]+\/$/);
  await clickId('visit/open');
  await clickId('stop/3');
  await expectId('visit/page').toHaveTextContent('Welcome to nginx!');
  await kubarium.kubectl('scale deploy web --replicas=0');
  await kubarium.advance('10s');
  await clickId('visit/open');
  await expectId('visit/error').toHaveTextContent('refused');
});
