import { deflateRawSync } from 'node:zlib';
import { it } from 'vitest';
import { stringify } from 'yaml';
import { COURSE_FILES, OWN_COURSE } from '../../../tooling/testing/teacherFiles.ts';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { expectId, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { dropFiles } from '../../../tooling/testing/page/files.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { button, byRole } from '../../../tooling/testing/page/queries.ts';
import { solveTask, task } from '../../../tooling/testing/page/task.ts';

it('a course opens from its link with its own items, and a changed folder replaces it', async () => {
  const code = deflateRawSync(OWN_COURSE + stringify({ files: COURSE_FILES })).toString(
    'base64url',
  );
  await openPage(`/?lang=en&chapter=mine#course=1.${code}`);
  await clickId('course/start');
  await expectId('reader/passage').toHaveTextContent('Read this first.');
  await clickId('course/next');
  await click(button('Just show me'));
  await clickId('course/next');
  await expectOne(task).toHaveTextContent('Create the ConfigMap.');
  await solveTask();
  await clickId('button/lessons-page');
  await expectId('course/summary').toHaveTextContent('1 of 2');

  const changed = { 'week (1).yml': `${OWN_COURSE}  - use: pods\n` };
  dropFiles(changed);
  await expectId('region/lessons').toHaveTextContent(/week \(1\)\.yml, line 5.*talk\.yaml/);
  dropFiles({ ...changed, ...COURSE_FILES });
  await expectOne(byRole('dialog')).toHaveTextContent('Your progress carries over.');
  await click(button('Replace mine'));
  await expectId('course/summary').toHaveTextContent('1 of 3');
});
