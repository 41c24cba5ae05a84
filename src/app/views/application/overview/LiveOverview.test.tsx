import { it } from 'vitest';
import { clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { byRole, bySelector } from '../../../../tooling/testing/page/queries.ts';

const CINEMA = 'lang=en&seed=1&paused=1&details=0#template=cinema&wait=60s';
const SEATS = 'Deployment/cinema/seats';

it('an embed shows a large application as the overview, with a focus and the way back', async () => {
  await openPage(`/?embed=application&${CINEMA}`);
  await expectCount(bySelector('.ov-card[data-form="workload"]'), 10);
  await clickId(SEATS);
  await expectCount(byRole('treeitem', /^Service seats/), 1);
  await clickId('focus/back');
  await expectCount(bySelector('.ov-card[data-form="workload"]'), 10);
});

it('an open rule shows its limit on the card, although it is no problem', async () => {
  const { kubarium } = await openPage(`/?view=application&${CINEMA}`);
  await expectCount(bySelector('.ov-card[data-form="workload"]'), 10);
  await kubarium.kubectl('create pdb seats -n cinema --selector=app=seats --min-available=1');
  await kubarium.advance('5s');
  await kubarium.kubectl(`patch pdb seats -n cinema -p '{"spec":{"minAvailable":0}}'`);
  await kubarium.advance('5s');
  await expectId(SEATS).toHaveTextContent('at least 0');
});
