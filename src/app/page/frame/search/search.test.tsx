import { expect, it } from 'vitest';
import { click, fill } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byRole, bySelector, nth, only } from '../../../../tooling/testing/page/queries.ts';
import { enterCommand, PLAIN_TERMINAL } from '../../../../tooling/testing/page/terminal.ts';

it('an error gets help beside the terminal, and a found question stays the heading', async () => {
  await openPage('/?lang=en&pace=10&panel=terminal', { stored: PLAIN_TERMINAL });
  await enterCommand('kubectl apply web.yaml');
  await expectId('terminal/help').toHaveTextContent('before each file');

  const question = 'Why is my Pod in CrashLoopBackOff?';
  const dialog = bySelector('[role=dialog]');
  const first = nth(0, byRole('option', undefined, dialog));
  await click(button(/^Search$/));
  await fill(byRole('combobox', undefined, dialog), 'CrashLoopBackOff');
  await expectOne(first).toHaveTextContent(question);
  await openPage(only(first).getAttribute('href')!);
  await expectCount(bySelector('.experiment[aria-busy=false]'), 1);
  await expectCount(byRole('heading', question), 1);
  expect(location.href).toContain('case=crash-loop');
});
