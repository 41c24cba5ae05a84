import { expect, it } from 'vitest';
import { pressOn } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byId, bySelector, only } from '../../../../tooling/testing/page/queries.ts';

it('a quota opens in place of its callout, moves no card, and shows how it refused', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1&view=application');
  const run = async (line: string) => {
    await kubarium.kubectl(line);
    await kubarium.advance('5s');
  };
  await run('create deployment web --image=nginx');
  await run('create quota team --hard=pods=1');
  const rule = byId('rule/quota');
  await expectOne(rule).toHaveTextContent(/^ResourceQuota 1 of 1 Pod$/);
  const placeOfCard = () => {
    const { style } = only(byId('Deployment/default/web'));
    return [style.left, style.top];
  };
  const before = placeOfCard();

  await run('scale deployment web --replicas=4');
  const tab = button(/^ResourceQuota, at most 1 Pod.*3 refused$/, rule);
  await expectCount(tab, 1);
  await expectId('outline').toHaveTextContent(/web × 3 not created$/);
  await expectOne(byId('remedy/quota-exceeded', rule)).toBeVisible();
  await expectCount(bySelector('.problem-callout'), 0);
  expect(placeOfCard()).toEqual(before);

  await pressOn(tab, '{Enter}');
  await pressOn(button('Why?', rule), '{Enter}');
  const scene = bySelector('.scene-cover[data-scene="gates"]');
  await expectOne(scene).toHaveTextContent('replicaset-controller');
});
