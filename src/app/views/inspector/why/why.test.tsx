import { it } from 'vitest';
import { click } from '../../../../tooling/testing/page/actions.ts';
import { podOnMap } from '../../../../tooling/testing/page/clusterMap.ts';
import { applyManifest, editor, pasteManifest } from '../../../../tooling/testing/page/editor.ts';
import { expectCount, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import {
  button,
  byRole,
  bySelector,
  byText,
  nth,
} from '../../../../tooling/testing/page/queries.ts';

const SSD = `apiVersion: v1
kind: Pod
metadata: { name: fast }
spec:
  nodeSelector: { disk: ssd }
  containers: [{ name: c, image: "nginx:1.27" }]
`;

it('a nodeSelector that no node matches: read why, take the offered change, watch it bind, draft another Pod', async () => {
  await openPage('/?lang=en&seed=1&pace=10');
  await applyManifest(SSD);
  await click(nth(0, bySelector('button', podOnMap('default/fast', 'Pending'))));
  await click(byRole('tab', 'Why'));
  await click(button('Why, node by node', byRole('tabpanel')));
  const why = byRole('region', /^Why$/);
  await expectOne(why).toHaveTextContent("3 node(s) didn't match Pod's node affinity/selector");
  await click(button('NodeAffinity, 3: rejects', why));
  const inspector = byRole('region', 'Inspector');
  await expectOne(inspector).toHaveTextContent('required label disk');
  await click(button('line 5', inspector));
  await click(button('Label worker-1 to match the Pod', inspector));
  await click(button('Close', why));
  await expectCount(podOnMap('default/fast', 'Running'), 1);

  await pasteManifest(SSD.replace('fast', 'next').replace('{ disk: ssd }', '{}'));
  await click(button('See draft', editor));
  await click(button(/^Changes$/));
  await click(byText('Pod next would be created'));
  await click(button('Where would it go?'));
  await expectCount(button(/^NodeResourcesFit, worker-1: \d+$/, why), 1);
});
