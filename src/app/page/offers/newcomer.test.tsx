import { expect, it } from 'vitest';
import { clickId } from '../../../tooling/testing/page/actions.ts';
import { expectId } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId } from '../../../tooling/testing/page/queries.ts';

/** The page's own clock runs, and it has stories to tell. */
const STORY = { timeout: 60_000 };

it('leads from the first screen to users who suffer from a dead node in three presses', async () => {
  await openPage('/?lang=en&seed=1&details=0&scenario=mixed');
  await clickId('button/apply');
  await expect.poll(byId('offer/users'), STORY).toHaveLength(1);
  await clickId('offer/users');
  await expect
    .poll(() => byId('button/scene-link')()[0]?.textContent, STORY)
    .toBe('Power off worker-2');
  await expectId('caption').toHaveTextContent('Every request succeeds.');
  await clickId('button/scene-link');
  await expectId('caption').toHaveTextContent('worker-2 is off, but still gets requests.');
});
