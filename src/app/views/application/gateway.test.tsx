import { expect, it } from 'vitest';
import { expectId, expectTexts } from '../../../testing/page/expectShown.ts';
import { openPage } from '../../../testing/page/openPage.ts';

it('a canary shows its weights, why a rule lost, and its shares under load', async () => {
  const { kubarium, screen, user } = await openPage(
    '/?lang=en&seed=1&paused=1&view=application#template=gateway-canary&wait=30s',
  );
  await screen.findByRole('treeitem', {
    name: /^Rule 1.*90% to Service news-v1, 10% to Service news-v2/,
  });
  expect(screen.queryByRole('treeitem', { name: /news-kubarium/ })).toBeNull();

  await expectId('browser/address').toHaveValue('news.example.com/');
  await user.type(screen.getByTestId('browser/address'), '{Enter}');
  await user.click(await screen.findByTestId('stop/3'));
  await expectId('stop/3').toHaveTextContent('Choice by weight');
  await expectId('caption').toHaveTextContent('this backend gets 90%');
  await expectId('loser/HTTPRoute/default/news#1').toHaveTextContent(/^header does not match$/);

  await user.click(await screen.findByRole('button', { name: 'Add load' }));
  await kubarium.pause();
  await kubarium.advance('12s');
  await expectTexts('.load-share').toEqual([
    expect.stringMatching(/^(89|90|91)%/),
    expect.stringMatching(/^(9|10|11)%/),
  ]);
  await expectId('caption').toHaveTextContent('splits the requests by weight');
});
