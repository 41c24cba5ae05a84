import { expect, it } from 'vitest';
import { expectCount } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../tooling/testing/page/places.ts';
import { byRole, byText, only } from '../../../tooling/testing/page/queries.ts';
import { decodeText } from '../../base/link/shareCode.ts';

it('makes its link from the end of a replay that was still running when it opened', async () => {
  const { kubarium } = await openPage('/?lang=en&paused=1&scenario=small');
  const { setShareState } = await import('./shareStore.ts');
  setShareState({ is: 'repeating', until: 0 });
  await openPlace('share');
  await expectCount(byText('Preparing the link…'), 1);
  await kubarium.kubectl('create configmap replayed-last');
  setShareState({ is: 'none' });
  const field = byRole('textbox', 'Link to this moment');
  await expectCount(field, 1);
  const [, code] = (only(field) as HTMLInputElement).value.split(/#\w+=/);
  expect(await decodeText(code!)).toContain('replayed-last');
});
