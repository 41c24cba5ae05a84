import { expect, it } from 'vitest';
import { click, clickId, pressOn } from '../../../tooling/testing/page/actions.ts';
import {
  expectCount,
  expectId,
  expectOne,
  expectTexts,
} from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole } from '../../../tooling/testing/page/queries.ts';

it('a canary shows its weights, why a rule lost, and its shares under load', async () => {
  const { kubarium } = await openPage(
    '/?lang=en&seed=1&paused=1&view=application#template=gateway-canary&wait=30s',
  );
  await expectOne(byRole('treeitem', /^Rule 1/)).toHaveAccessibleName(
    /90% to Service news-v1, 10% to Service news-v2/,
  );
  await expectCount(byRole('treeitem', 'news-kubarium'), 0);

  await expectId('browser/address').toHaveValue('news.example.com/');
  await pressOn(byId('browser/address'), '{Enter}');
  await clickId('stop/3');
  await expectId('stop/3').toHaveTextContent('Choice by weight');
  await expectId('caption').toHaveTextContent('this backend gets 90%');
  await expectId('loser/HTTPRoute/default/news#1').toHaveTextContent(/^header does not match$/);

  await click(button('Send requests'));
  await expectId('users/stop').toBeVisible();
  await kubarium.pause();
  await kubarium.advance('12s');
  await expectTexts('.load-share').toEqual([
    expect.stringMatching(/^(89|90|91)%/),
    expect.stringMatching(/^(9|10|11)%/),
  ]);
  await expectId('caption').toHaveTextContent('splits the requests by weight');
});
