import { expect, it, onTestFinished, vi } from 'vitest';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { InProcessWorker } from '../../../tooling/testing/page/InProcessWorker.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole } from '../../../tooling/testing/page/queries.ts';

it('the Index lists the questions without running them, and one of them is shared', async () => {
  const post = vi.spyOn(InProcessWorker.prototype, 'postMessage');
  onTestFinished(() => post.mockRestore());
  const engines = () =>
    new Set(
      post.mock.contexts.filter((_, i) => /^(order|prefetch)$/.test(post.mock.calls[i]![0].type)),
    );
  const { kubarium } = await openPage('/?lang=en&paused=1&panel=lessons&section=index');
  await expectCount(byId('experiment/deploy'), 1);
  await kubarium.shown();
  expect(engines().size).toBe(1);
  await clickId('experiment/deploy');
  await click(button('Just show me'));
  await clickId('control/sleep/5');
  await expect.poll(() => location.href).toContain('values=');
  expect(engines().size).toBeGreaterThan(1);
  await clickId('button/share');
  await clickId('tab/share-embed');
  await expectOne(byRole('textbox', undefined, byRole('dialog'))).toHaveDisplayValue(
    /<kubarium-cluster experiment="deploy" values="grace:120,sleep:5">/,
  );
});
