import { it } from 'vitest';
import { pressOn } from '../../../../tooling/testing/page/actions.ts';
import { expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byRole } from '../../../../tooling/testing/page/queries.ts';

const STEPS = [
  'kubectl create deployment shop --image=nginx:1.27',
  'kubectl rollout status deploy/shop',
  'kubectl exec deploy/shop -- touch /tmp/cart',
].map((line) => `do=${encodeURIComponent(line)}`);

it('What if… foretells a loss, Try it causes it, and Undo brings the file back', async () => {
  const { kubarium } = await openPage(
    `/?lang=en&paused=1&view=application&show=storage&subject=Deployment/default/shop#${STEPS.join('&')}`,
  );
  const picture = byRole('region', 'Where the data lives');
  const table = byRole('table', undefined, picture);
  const press = (name: string) => pressOn(button(name, picture), '{Enter}');
  await press('the Pod is deleted');
  await expectOne(table).toHaveTextContent(/would be lost.*cart/);
  await press('Try it');
  await expectOne(table).toHaveTextContent('Terminating');
  await kubarium.advance('40s');
  await expectOne(table).toHaveTextContent('cart gone');
  await press('Undo');
  await expectOne(table).toHaveTextContent(/lost on restart.*cart$/);
});
