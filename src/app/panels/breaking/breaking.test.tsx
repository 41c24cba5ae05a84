import { expect, it, onTestFinished, vi } from 'vitest';
import { click, clickId, rightClick } from '../../../testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../testing/page/expectShown.ts';
import { openPage } from '../../../testing/page/openPage.ts';
import { openPlace } from '../../../testing/page/places.ts';
import { byId, byRole, nth, only } from '../../../testing/page/queries.ts';
import type { Kubarium } from '../../../protocol/Kubarium.ts';

const PAUSED = '/?lang=en&seed=1&pace=1&paused=1';

async function run(kubarium: Kubarium, line: string): Promise<void> {
  const { exitCode, stderr } = await kubarium.kubectl(`help >/dev/null; ${line}`);
  expect(exitCode, stderr).toBe(0);
}

async function breakIt(component: string, fault: string): Promise<void> {
  await rightClick(byId(component));
  await click(byRole('menuitem', 'Break it'));
  await clickId(`break/${fault}`);
  await expectCount(byRole('dialog'), 0);
}

it('a fault shows its symptom and its line, and one Undo takes its three commands back', async () => {
  const { kubarium } = await openPage(PAUSED);
  await breakIt('worker-1/kubelet', 'kubelet-binary');
  await kubarium.advance('4s');
  await expectId('tag/worker-1/kubelet').toHaveTextContent('crash loop');
  await expectId('problem/1').toHaveTextContent('ExecStart=/usr/local/bin/kubelet');

  await clickId('button/undo');
  await expectCount(byId('problem/1'), 0);
  await run(kubarium, "! ssh worker-1 'systemctl cat kubelet | grep /usr/local'");
  await kubarium.advance('15s');
  expect(await kubarium.problems()).toEqual([]);
});

it('a puzzle hides its cause, also behind a link, and is recognised as solved', async () => {
  const { kubarium } = await openPage(PAUSED);
  const random = vi.spyOn(Math, 'random').mockReturnValue(0);
  onTestFinished(() => random.mockRestore());
  await breakIt('worker-1/kubelet', 'puzzle');
  random.mockRestore();
  await kubarium.advance('5s');
  await openPlace('share');
  const address = nth(0, byRole('textbox', undefined, byRole('dialog')));
  await expectOne(address).toHaveDisplayValue(/#/);
  await openPage((only(address) as HTMLInputElement).value);

  await expectId('cluster-note/puzzle').toHaveTextContent('worker-1');
  await expectId('tag/worker-1/kubelet').toHaveTextContent(/^not started$/);
  await expect.poll(() => document.body).not.toHaveTextContent(/press apply/i);
  expect(await kubarium.problems()).toEqual([]);
  await run(kubarium, 'ssh worker-1 systemctl enable --now kubelet');
  await kubarium.advance('15s');
  await expectId('cluster-note/solved').toHaveTextContent(
    /caused it:.*systemctl disable --now kubelet/,
  );
});
