import { expect, it } from 'vitest';
import { chainedWorkloads } from '../../../../tooling/testing/chainedWorkloads.ts';
import { click, clickId, currentUser, pressOn } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../../tooling/testing/page/places.ts';
import { byId, byRole, bySelector } from '../../../../tooling/testing/page/queries.ts';

const key = (name: string): string => `Deployment/default/${name}`;
const expectFocus = (name: string) =>
  expect
    .poll(() => new URLSearchParams(location.search).get('focus'))
    .toBe(name ? key(name) : null);

it('the focus has a link, and follows what the user chooses or changes, but not what they read', async () => {
  const { kubarium } = await openPage(`/?lang=en&seed=1&details=0&view=application&paused=1`);
  const run = async (line: string): Promise<void> => {
    await kubarium.kubectl(line);
    await kubarium.advance('10s');
  };
  await kubarium.apply(
    chainedWorkloads(7)
      .map(({ body }) => JSON.stringify(body))
      .join('\n---\n'),
  );
  await kubarium.advance('20s');
  await expectCount(byRole('treeitem', /^a\d, Deployment in default, 1 of 1 ready/), 7);

  await pressOn(byId(key('a2')), '{Enter}');
  await expectCount(byRole('treeitem', /^Pod a2-/), 1);
  await expectFocus('a2');
  await expectId('focus/rest').toHaveTextContent('Not shown: a0, a1, a3, a4, +2');
  await expectId(key('a2')).toHaveFocus();
  await currentUser().keyboard('{Escape}');
  await expectCount(bySelector('.ov-card'), 7);
  await expectId(key('a2')).toHaveFocus();
  await expectFocus('');

  await run('scale deployment/a4 --replicas=2');
  await expectCount(byRole('treeitem', /^Pod a4-/), 2);
  await run('describe deployment a1');
  await expectFocus('a4');
  await run('scale deployment/a4 deployment/a5 --replicas=3');
  await expectFocus('');

  await run('set selector service a6 app=wrong');
  await expectCount(bySelector('.problem-callout'), 1);
  await expectId('focus/back').toHaveTextContent('All 7 workloads');
  await clickId('focus/back');
  await expectId(key('a6')).toHaveTextContent('bad labels');

  await openPlace('present');
  await expectCount(bySelector('.present .ov-card'), 7);
  await expectCount(bySelector('.present .keys kbd'), 4);
  await currentUser().keyboard('{z>2/}');
  await expectCount(byRole('treeitem', /^Service a6/), 1);
  await currentUser().keyboard('{Escape}');
  await expectCount(bySelector('.present .ov-card'), 7);

  await clickId('button/leave');
  await expectCount(bySelector('.present'), 0);
  await pressOn(byId(key('a6')), 'n');
  await expectFocus('a6');
  await run('scale deployment/a1 --replicas=2');
  await expectFocus('a1');
  await openPlace('present');
  await expectCount(bySelector('.present .dg-tile[data-thing^="Pod/default/a1-"]'), 2);
  await click(() => bySelector('.present .dg-tile')().slice(0, 1));
  await expectCount(bySelector('.present [data-subview]'), 1);
  await currentUser().keyboard('{Escape}');
  await expectCount(bySelector('.present .dg-tile[data-thing^="Pod/default/a1-"]'), 2);
  await clickId('button/leave');
  await expectFocus('a1');

  await run('delete deployment a1');
  await run('create serviceaccount robot');
  await expectFocus('');
});
