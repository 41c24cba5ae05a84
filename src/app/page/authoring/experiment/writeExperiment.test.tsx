import { readFileSync } from 'node:fs';
import { it } from 'vitest';
import { click, clickId, fill } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole, bySelector } from '../../../../tooling/testing/page/queries.ts';

const EXAMPLE = readFileSync('src/app/page/authoring/experiment/example.yaml', 'utf8');
const QUESTION = 'Is <b>mine</b> slow?';
const MINE = EXAMPLE.replace(/^question: .*/m, `question: ${QUESTION}`);

it('a teacher edits a copy of an experiment, previews it, keeps it and shares it', async () => {
  await openPage('/?lang=en&panel=lessons&section=copy:deploy');
  const dialog = bySelector('[role=dialog]');
  await expectOne(dialog).toHaveAccessibleName('Write an experiment');
  await expectCount(byRole('heading', 'during a deploy', dialog), 1);
  const text = byRole('textbox', undefined, dialog);
  await fill(text, MINE.replace('containers[0]', 'containers[1]'));
  await expectOne(bySelector('.lesson-problems')).toHaveTextContent(/line 14.*No manifest/);
  await fill(text, MINE);
  await expectCount(byRole('heading', QUESTION, dialog), 1);
  await expectOne(bySelector('.experiment[aria-busy=false]')).toHaveTextContent(/\d restarts/);
  await clickId('editor/keep');
  await clickId('editor/link');
  await expectId('editor/link').toHaveTextContent(/^Copied$/);
  const link = await navigator.clipboard.readText();
  await click(button('Close', bySelector('[role=dialog] > footer')));
  await expectCount(byId('experiments/draft'), 1);
  const list = byId('region/lessons');
  await click(button('Delete', list));
  await expectOne(list).toHaveTextContent('You have no experiments yet');
  await click(button('Undo', list));
  await expectCount(byRole('link', QUESTION, list), 1);

  await openPage(link);
  await expectCount(byRole('heading', QUESTION), 1);
});
