import { expect, it } from 'vitest';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { moveTo } from '../../../tooling/testing/page/moves.ts';
import { openPage, reloadPage } from '../../../tooling/testing/page/openPage.ts';
import { button, byRole, bySelector } from '../../../tooling/testing/page/queries.ts';
import { decodeText, encodeText } from '../../base/link/shareCode.ts';

const NOTED = `id: talk
title: Talk
chapters:
  - title: One
    steps:
      - { id: start, kind: title, text: Welcome, notes: Skip the quiz. }
`;

const WITH_PASSWORD = `${NOTED.replace('talk', 'other')}files: { db-password: hunter2 }\n`;

const lectureIn = (url: string): Promise<string> => decodeText(/#lecture=([^&]+)/.exec(url)![1]!);

it('the address bar and a shared slide have no notes or passwords, and a reload has the whole lecture', async () => {
  // A path with two slashes must not be taken for a host.
  const first = await openPage(`http://127.0.0.1//?lang=en#lecture=${await encodeText(NOTED)}`);
  await expect.poll(() => location.href).toMatch(/\/\/\?lang=en#lecture=.*&step=start$/);
  const plain = await lectureIn(location.href);
  expect(plain).toMatch(/^id: talk-slides\n.*Welcome\n$/s);
  await first.kubarium.keep();

  const { user } = await reloadPage();
  await expectCount(bySelector('[data-step="start.1"][aria-busy="false"]'), 1);
  await clickId('lecture/share');
  const copied = async (): Promise<string> => {
    await expectOne(button('Copy link')).toBeEnabled();
    await click(button('Copy link'));
    await expectCount(button('Copied'), 1);
    return lectureIn(await navigator.clipboard.readText());
  };
  expect(await copied()).toBe(plain);
  await click(byRole('checkbox', 'Include speaker notes'));
  expect(await copied()).toBe(NOTED);
  await user.keyboard('{Escape}');

  await moveTo(`#lecture=${await encodeText(WITH_PASSWORD)}`, 'fragment');
  await expect.poll(() => location.href).toMatch(/\?lang=en&lecture=own:other&step=start$/);
});
