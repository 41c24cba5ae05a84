import { it } from 'vitest';
import { click, pressOn, selectOption } from '../../../../tooling/testing/page/actions.ts';
import { editor, editorText } from '../../../../tooling/testing/page/editor.ts';
import { expectCount, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole, nth } from '../../../../tooling/testing/page/queries.ts';
import { imageExamples } from '../../../../tooling/testing/imageExamples.ts';

const STEPS = imageExamples().onlyLocal.map((line) => `do=${encodeURIComponent(line)}`);

it('a pull problem leads to the picture, whose inputs fix it and change the manifest', async () => {
  const { kubarium, user } = await openPage(
    `/?lang=en&paused=1&scenario=default&view=application#${STEPS.join('&')}`,
  );
  const picture = byRole('region', 'Where the image comes from');
  const expectPlaces = (text: string) =>
    expectOne(byRole('list', undefined, picture)).toHaveTextContent(text);
  const press = (name: string) => pressOn(button(name, picture), '{Enter}');
  await click(nth(0, byId('picture/image-not-found')));
  await expectPlaces('The image is only here');
  await press('push');
  await expectPlaces('The image is available now');
  await kubarium.advance('60s');
  await expectPlaces('worker-1 pulled');
  await press('Build again');
  await expectPlaces('This build is only here');
  await press('push');
  await expectPlaces('A later push moved the tag');

  const policy = byRole('combobox', 'imagePullPolicy', picture);
  // An Apply needs a running clock.
  await kubarium.play(1);
  await selectOption(policy, 'Always');
  await expectOne(picture).toHaveTextContent('A node asks at every container start.');
  await expectOne(byRole('list', 'Results', editor)).toHaveTextContent('configured');
  await expectOne(editorText).toHaveDisplayValue(/imagePullPolicy: Always/);
  await click(nth(0, button(/^Undo/)));
  await expectOne(policy).toHaveValue('IfNotPresent');

  await press('App behavior');
  await expectOne(byRole('dialog')).toHaveTextContent(/team\/hello:v1.*old and new builds/);
  await user.keyboard('{Escape}');
  await expectCount(byRole('dialog'), 0);
});
