import { expect, it } from 'vitest';
import { expectCount, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../tooling/testing/page/places.ts';
import { byId, byRole, bySelector, byText } from '../../../tooling/testing/page/queries.ts';

it('panels open without a cluster, and init puts a control plane on the map', async () => {
  const { kubarium } = await openPage('/?scenario=bare&pace=10');
  await expectOne(byText(/^There is no cluster yet\.$/)).toBeVisible();
  for (const place of ['controlplane', 'rules', 'cluster', 'timeline'] as const) {
    await openPlace(place);
    await kubarium.shown();
  }
  const init = await kubarium.kubectl('version; ssh cp-1 kubeadm init');
  expect(init.stdout).toContain('Your Kubernetes control-plane has initialized successfully!');
  const map = byId('region/cluster');
  await expectCount(byRole('listitem', /^etcd on cp-1, /, map), 1);
  await expectCount(bySelector('[data-id^="Node/"]', map), 3);
});
