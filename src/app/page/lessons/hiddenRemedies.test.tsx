import { expect, it } from 'vitest';
import { clickId } from '../../../tooling/testing/page/actions.ts';
import { expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId, bySelector } from '../../../tooling/testing/page/queries.ts';
import { solveTask } from '../../../tooling/testing/page/task.ts';

it('the webhook lesson names the stopped webhook, and does not offer to start it', async () => {
  const { kubarium } = await openPage('/?lang=en&lesson=webhook&pace=10');
  for (let solved = 0; solved < 2; solved++) {
    await solveTask();
    await clickId('lesson/continue');
  }
  await kubarium.kubectl('scale deployment labeler -n webhooks --replicas=0');
  await clickId('button/problems');
  await expectOne(bySelector('.problem-list')).toHaveTextContent('has 0 replicas');
  expect(byId('remedy/webhook-fails')()).toEqual([]);
});
