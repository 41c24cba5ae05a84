import { expect, it } from 'vitest';
import { clickId } from '../../../tooling/testing/page/actions.ts';
import { expectCount } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId } from '../../../tooling/testing/page/queries.ts';

const POD = `{ apiVersion: v1, kind: Pod, metadata: { name: one }, spec: { containers: [{ name: c, image: "nginx:1.27" }] } }`;

it('offers no requests on the first screen, and without a Service adds the example, which one Undo drops', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1&details=0');
  const pods = async () => (await kubarium.kubectl('get pods -o name')).stdout;
  await expectCount(byId('users/send'), 0);
  await kubarium.apply(POD);
  await kubarium.advance('20s');
  await clickId('users/send');
  await expectCount(byId('button/undo-example'), 1);
  await expectCount(byId('users/send'), 0);
  await kubarium.pause();
  await clickId('button/undo-example');
  await expectCount(byId('users/send'), 1);
  expect(await pods()).toBe('pod/one\n');
});
