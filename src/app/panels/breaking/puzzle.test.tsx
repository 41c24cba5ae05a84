import { expect, it, onTestFinished, vi } from 'vitest';
import { click, clickId, rightClick } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../tooling/testing/page/places.ts';
import { byId, byRole, byText, nth, only } from '../../../tooling/testing/page/queries.ts';
import { PLAIN_TERMINAL } from '../../../tooling/testing/page/terminal.ts';

const OPTIONS = { stored: PLAIN_TERMINAL };

it('a puzzle hides its cause, also behind a link, and is recognised as solved', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&pace=1&paused=1', OPTIONS);
  await kubarium.shown();
  await rightClick(byId('worker-1/kubelet'));
  await click(byRole('menuitem', 'Break it'));
  const random = vi.spyOn(Math, 'random').mockReturnValue(0);
  onTestFinished(() => random.mockRestore());
  await clickId('break/puzzle');
  await expectCount(byRole('dialog'), 0);
  random.mockRestore();
  await kubarium.advance('5s');
  await openPlace('share');
  const address = nth(0, byRole('textbox', undefined, byRole('dialog')));
  await expectOne(address).toHaveDisplayValue(/#/);
  await openPage((only(address) as HTMLInputElement).value, OPTIONS);

  await expectId('cluster-note/puzzle').toHaveTextContent('worker-1');
  await expectId('tag/worker-1/kubelet').toHaveTextContent(/^not started$/);
  await expectCount(byText(/press apply/i), 0);
  expect(await kubarium.problems()).toEqual([]);
  const { exitCode, stderr } = await kubarium.kubectl(
    'help >/dev/null; ssh worker-1 systemctl enable --now kubelet',
  );
  expect(exitCode, stderr).toBe(0);
  await kubarium.advance('15s');
  await expectId('cluster-note/solved').toHaveTextContent(
    /caused it:.*systemctl disable --now kubelet/,
  );
});
