import { it } from 'vitest';
import { PROGRESS_FORMAT } from '../../../../course/lessons/Progress.ts';
import { expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { bySelector } from '../../../../tooling/testing/page/queries.ts';

it('a guess without a result is not counted as right, and a backup names every learner', async () => {
  await openPage('/?lang=en&paused=1&panel=lessons&section=class');
  const { openDropped } = await import('../../../panels/editor/opening/openDropped.ts');
  const guesses = { 'experiment/deploy': { chosen: 'none' } };
  const handIn = JSON.stringify({ format: PROGRESS_FORMAT, name: 'Kim', guesses });
  await openDropped([new File([handIn], 'kim.json'), new File(['Hello'], 'notes.txt')]);
  await expectId('guesses/experiment/deploy').toHaveTextContent('these guesses may be wrong');
  await expectOne(bySelector('.lesson-problems')).toHaveTextContent(/notes.txt.*not from Hand in/);

  const { setProgress, trashProgress } = await import('../../curriculum/progress.ts');
  const { setWorkListOpen } = await import('../../../base/stores/visitStore.ts');
  setProgress({ name: 'Kim' });
  trashProgress();
  setProgress({ name: 'Lee' });
  setWorkListOpen(true);
  await expectId('backup/owners').toHaveTextContent('includes the work of Kim and Lee.');
});
