import { it } from 'vitest';
import { click } from '../../../tooling/testing/page/actions.ts';
import { expectCount } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { button } from '../../../tooling/testing/page/queries.ts';
import {
  enterCommand,
  expectOutput,
  PLAIN_TERMINAL,
} from '../../../tooling/testing/page/terminal.ts';

it('a command that is typed ahead skips the captions', async () => {
  await openPage('/?lang=en&panel=terminal', {
    stored: { ...PLAIN_TERMINAL, 'kubarium.reading': '{"speed":"normal"}' },
  });
  await enterCommand('kubectl create configmap mine\nkubectl get configmaps -o name');
  await expectOutput('configmap/kube-root-ca.crt');
  // A visit's first story skips nothing by itself.
  await click(button('Watch all steps'));
  await expectCount(button('Watch all steps'), 0);
});
