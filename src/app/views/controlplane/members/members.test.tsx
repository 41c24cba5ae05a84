import { it } from 'vitest';
import { clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../../tooling/testing/page/places.ts';
import { bySelector, only } from '../../../../tooling/testing/page/queries.ts';

const LOST = 'can neither read nor write';

/** Waits until one healthy member leads that is not the `former` leader, and returns its machine. */
async function leading(former = ''): Promise<string> {
  const leader = bySelector(`.member.leader:not(.bad):not([data-id="member/${former}"])`);
  await expectCount(leader, 1);
  return only(leader).dataset['id']!.slice('member/'.length);
}

it('members are added and lost: another one leads, and without a majority nothing is written', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1');
  await kubarium.advance('20s');
  await openPlace('controlplane');
  const members = bySelector('.member');
  await expectCount(members, 3);
  await clickId('members/4');
  await expectCount(members, 4);
  await expectOne(bySelector('.cplane .head')).toHaveTextContent(
    'Every write must reach 3 of the 4 members, so etcd can tolerate losing 1 of them. A 3-member cluster tolerates just as many failures',
  );
  await clickId('members/3');
  await expectCount(members, 3);
  await kubarium.advance('20s');

  const first = await leading();
  await expectId(`member/${first}`).toHaveTextContent('leader');
  await clickId(`stop/${first}`);
  await kubarium.advance('4s');
  await expectId('led/change').toHaveTextContent(/no leader for \d+(\.\d+)? m?s/);
  const second = await leading(first);
  await expectCount(bySelector('.member.leader'), 1);
  await clickId(`cut/${second}`);
  await kubarium.advance('4s');
  await expectId('region/quorum').toHaveTextContent(LOST);
  await clickId(`start/${first}`);
  await kubarium.advance('10s');
  await leading();
  await expectId('region/quorum').not.toHaveTextContent(LOST);
});
