import { expect, it, vi } from 'vitest';
import { clickId, pressOn } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../../tooling/testing/page/places.ts';
import { byId, byRole, bySelector, textsOf } from '../../../../tooling/testing/page/queries.ts';
import { PLAIN_TERMINAL } from '../../../../tooling/testing/page/terminal.ts';

const PAGE = '/?lang=en&seed=1&paused=1&details=0&scenario=small';

const expectEntries = (labels: readonly string[]) =>
  expect.poll(() => textsOf(bySelector('[role^=menuitem] > span'))).toEqual(labels);

const expectLecture = (name: RegExp) =>
  expect.poll(() => new URLSearchParams(location.search).get('lecture')).toMatch(name);

it('Pace offers four paces and the current one, and More has the rest', async () => {
  const main = ['Story', 'Real time', 'Fast', 'Skip ahead'];
  await openPage(`${PAGE}&pace=100`);
  await expectId('button/pace').toHaveAccessibleName('Pace: ×100');
  await openPlace('pace');
  await expectEntries([...main, '×100', 'More']);
  await expectId('pace/100').toBeChecked();
  await clickId('pace/1');
  await expectId('button/pace').toHaveAccessibleName('Pace: Real time');

  await openPlace('pace');
  await expectEntries([...main, 'More']);
  await pressOn(byId('pace/more'), '{Enter}');
  await expectId('pace/more').toHaveAttribute('aria-expanded', 'true');
  await expectId('reading/none').toBeChecked();
  await clickId('pace/0.1');
  await openPlace('pace');
  await expectEntries([...main, '×0.1', 'More']);
  await expectId('pace/0.1').toBeChecked();
});

it('Share makes a link and a picture, and Present has no slides before one is added', async () => {
  const { kubarium, user } = await openPage(PAGE);
  const pictures = await import('../../../base/kit/picture/savePicture.ts');
  const save = vi.spyOn(pictures, 'savePicture').mockResolvedValue();
  await kubarium.kubectl('run web --image=nginx');
  await clickId('button/present');
  await expectEntries(['This screen', 'Chapter 1', 'My slides', 'Other lectures']);
  await expectId('present/slides').toHaveAttribute('aria-disabled', 'true');
  await user.keyboard('{Escape}');

  await clickId('button/share');
  await expectEntries(['Share a link…', 'Save as picture', 'Add as a slide']);
  await expectCount(bySelector('[data-id="button/add-slide"], [data-id="button/picture"]'), 0);
  await clickId('share/picture');
  await expect
    .poll(() => save.mock.calls)
    .toEqual([[expect.anything(), 'cluster', expect.any(Function)]]);
  await openPlace('share');
  await expectOne(byRole('dialog')).toHaveTextContent('works on this machine only');
});

it.each([
  ['course page', 'panel=lessons&chapter=pods', ['course/present']],
  ['article', 'lecture=chapter-pods&read=1', ['button/present', 'present/chapter']],
  ['lesson', 'lesson=first-pod', ['button/present', 'present/chapter']],
])('a chapter is presented from its %s', async (place, query, way) => {
  await openPage(`/?lang=en&${query}`, { stored: PLAIN_TERMINAL });
  for (const id of way) await clickId(id);
  await expectLecture(place === 'lesson' ? /^class:[^:]+:why$/ : /^class:[^:]+:pods$/);
  await expectCount(byId('lecture/leave'), 1);
});

it('Present has its switches in a menu, and a clock with seconds except in Traffic', async () => {
  const { kubarium, user } = await openPage(`${PAGE}&view=application`);
  await openPlace('present');
  await kubarium.advance('1500ms');
  await expectOne(bySelector('.present .clock .sr')).toHaveTextContent(/^\d\d:\d\d:\d\d$/);
  await clickId('presenter/more');
  await expectEntries(['Notes here', 'Notes', 'Blank the screen']);
  await user.keyboard('{Escape}');
  await clickId('button/leave');
  await clickId('tab/traffic-view');
  await openPlace('present');
  await expectOne(bySelector('.present .clock .sr')).toHaveTextContent(/:\d\d\.\d{3}.\d{3}$/);
});
