import { within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { openPage } from '../../../../testing/page/openPage.ts';

const STEPS = [
  'kubectl create deployment shop --image=nginx:1.27',
  'kubectl rollout status deploy/shop',
  'kubectl exec deploy/shop -- touch /tmp/cart',
].map((line) => `do=${encodeURIComponent(line)}`);

it('What if… foretells a loss, Try it causes it, and Undo brings the file back', async () => {
  const { kubarium, screen, user } = await openPage(
    `/?lang=en&paused=1&view=application&show=storage&subject=Deployment/default/shop#${STEPS.join('&')}`,
  );
  const picture = () => within(screen.getByRole('region', { name: 'Where the data lives' }));
  const expectTable = () => expect.poll(() => picture().getByRole('table'));
  const press = async (name: RegExp) => user.click(await screen.findByRole('button', { name }));
  await press(/the Pod is deleted/);
  await expectTable().toHaveTextContent(/would be lost.*cart/);
  await press(/^Try it/);
  await expectTable().toHaveTextContent('Terminating');
  await kubarium.advance('40s');
  await expectTable().toHaveTextContent('cart gone');
  await user.click(await picture().findByRole('button', { name: /Undo/ }));
  await expectTable().toHaveTextContent(/lost on restart.*cart$/);
});
