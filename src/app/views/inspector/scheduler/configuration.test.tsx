import { it } from 'vitest';
import { click, fill } from '../../../../tooling/testing/page/actions.ts';
import { expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byRole, byText } from '../../../../tooling/testing/page/queries.ts';

it("the scheduler's configuration: mistakes in its words, who would move, and using it", async () => {
  await openPage('/?lang=en&seed=1&paused=1#cp-1/kube-scheduler');
  await click(button('Configuration…'));
  const text = byRole('textbox', 'KubeSchedulerConfiguration');
  await expectOne(text).toHaveDisplayValue(/schedulerName: default-scheduler/);
  await fill(
    text,
    'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofile: []\n',
  );
  await click(button('Use it'));
  await expectOne(byText('strict decoding error: unknown field "profile"')).toBeVisible();
  await click(button('Example: pack tightly'));
  await click(button('Which Pods would move?'));
  await expectOne(byText('would go to a different node')).toBeVisible();
  await click(button('Use it'));
  await expectOne(byText('The schedulers now use this configuration.')).toBeVisible();
});
