import { expect, it } from 'vitest';
import { click } from '../../../../testing/page/actions.ts';
import { expectCount, expectOne, expectTexts } from '../../../../testing/page/expectShown.ts';
import { openPage } from '../../../../testing/page/openPage.ts';
import { button, byId, byRole, bySelector, textsOf } from '../../../../testing/page/queries.ts';

it('a stuck rollout is the same in the page, on its slide and after going live', async () => {
  const { kubarium, user } = await openPage(
    '/?lang=en&seed=1&details=0&view=application&paused=1&scenario=small',
  );
  for (const line of [
    'create deployment web --image=nginx:1.27 --replicas=4',
    'expose deployment web --port=80',
    'set image deployment/web nginx=nginx:1.277',
  ]) {
    await kubarium.kubectl(line);
    await kubarium.advance('20s');
  }
  const panel = byRole('region', 'Rollout of web');
  const podsInPanel = byRole('rowheader', undefined, panel);
  const stuck = 'stuck; Now: 5 Pods, 3 ready';
  await expectOne(byRole('table', undefined, panel)).toHaveTextContent(stuck);
  const pods = textsOf(podsInPanel);
  expect(pods).toHaveLength(5);

  await click(button('Add as a slide'));
  await click(button(/^Edit slide 1/));
  await click(button('Present from here'));
  const shown = bySelector('[data-id="lecture"][aria-busy="false"]');
  await expectTexts(byRole('rowheader', undefined, shown)).toEqual(pods);
  await expectOne(byRole('table', undefined, shown)).toHaveTextContent(stuck);
  await user.keyboard('l');
  await expectCount(byId('lecture'), 0);
  await expect.poll(() => document.body).not.toHaveAttribute('aria-busy');
  await expectTexts(podsInPanel).toEqual(pods);
});
