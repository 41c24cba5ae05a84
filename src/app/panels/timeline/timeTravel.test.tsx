import { expect, it } from 'vitest';
import { click, slide } from '../../../tooling/testing/page/actions.ts';
import { podOnMap } from '../../../tooling/testing/page/clusterMap.ts';
import { expectCount, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../tooling/testing/page/places.ts';
import { button, byId, byRole, byText, only } from '../../../tooling/testing/page/queries.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
`;

const expectRunning = (name: string) => expectCount(podOnMap(`default/${name}`, 'Running'), 1);
const expectGone = (name: string) => expectCount(podOnMap(`default/${name}`), 0);

async function openWithPod() {
  const { kubarium } = await openPage('/?lang=en&seed=7&paused=1');
  await kubarium.apply(POD);
  await kubarium.advance('30s');
  await expectRunning('web');
  return kubarium;
}

async function goToFirstBranch(): Promise<void> {
  await click(button('Branches'));
  await click(byRole('menuitemcheckbox', /^Branch 1/));
}

it('a step back shows the cluster as it was and leads back to the same end; Undo stays undone', async () => {
  const kubarium = await openWithPod();
  const hash = await kubarium.hash();
  const now = await kubarium.now();
  await click(button('Step back'));
  await expectOne(byText('In the past')).toBeVisible();
  expect(await kubarium.now()).toBeLessThan(now);
  await openPlace('timeline');
  await click(button(/^1\. kubectl asks the API server/));
  await expectGone('web');
  await expectOne(byRole('region', 'Message')).toHaveTextContent('kind: Pod');
  await click(button('Back to now'));
  await expectRunning('web');
  expect(await kubarium.hash()).toBe(hash);

  await click(button('Undo the last change'));
  await expectGone('web');
  await expectOne(byText('Undone: creating pods/web')).toBeVisible();
  await kubarium.advance('1m');
  expect((await kubarium.kubectl('get pods')).stdout).toBe('');
  await goToFirstBranch();
  await expectRunning('web');
  await click(button('Undo the last change'));
  await click(button('Redo'));
  await expectRunning('web');

  // kubectl is answered from the moment that Undo leads to, not from one on the way.
  await kubarium.kubectl('delete pod web --wait=false');
  await kubarium.advance('40s');
  only(byId('button/undo')).click();
  expect((await kubarium.kubectl('get pods')).stdout).toMatch(/web +1\/1 +Running +0 +3\ds/);
});

it('the scrubber goes to any moment; a change there starts a branch and the old future is kept', async () => {
  const kubarium = await openWithPod();
  await slide(byRole('slider', 'Moment'), 0);
  await expectGone('web');
  await kubarium.apply(POD.replaceAll('web', 'other'));
  await kubarium.advance('10s');
  await expectRunning('other');
  await goToFirstBranch();
  await expectRunning('web');
  await expectGone('other');
});
