import { it } from 'vitest';
import { OWN_LESSON } from '../../../tooling/testing/teacherFiles.ts';
import { clickId, fill } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { dropFiles } from '../../../tooling/testing/page/files.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId, byRole, bySelector } from '../../../tooling/testing/page/queries.ts';
import { solveTask, task } from '../../../tooling/testing/page/task.ts';

it('a teacher writes a lesson, and it opens from its link', async () => {
  await openPage('/?lang=en&lesson=none');
  await expectId('region/lessons').toHaveTextContent('There is no lesson named “none”');
  await clickId('button/teach');
  await clickId('lessons/lectures');
  await clickId('lessons/write');
  const text = byRole('textbox', 'Lesson file');
  await fill(text, `${OWN_LESSON}    hint: x`);
  await expectOne(byRole('dialog')).toHaveTextContent(/line 9.*Unknown field: hint/);
  await fill(text, OWN_LESSON);
  await expectCount(bySelector('.lesson-problems li'), 0);
  await expectOne(byRole('dialog')).toHaveTextContent('works on this machine only');
  await clickId('editor/link');
  await expectId('editor/link').toHaveTextContent(/^Copied$/);
  const link = await navigator.clipboard.readText();
  await clickId('editor/try');
  await expectId('lesson/condition').toHaveTextContent(/^Goal: configmap\/a exists$/);

  await openPage(link);
  await expectOne(task).toHaveTextContent('<b>Mine</b>');
  await solveTask();
  await clickId('lesson/next');
  await expectId('course/summary').toHaveTextContent('1 of 1');
});

it('a lesson opens from a folder, and from a dropped file', async () => {
  const folder: Record<string, string> = {
    'http://127.0.0.1/week1/course.yaml': 'id: w\ntitle: Week\nlessons: [a.yaml]',
    'http://127.0.0.1/week1/a.yaml': OWN_LESSON,
  };
  await openPage('/?lang=en&course=week1&lesson=raft', { serve: (url) => folder[url] });
  await expectOne(task).toHaveTextContent('Create the ConfigMap.');
  dropFiles({ 'dropped.yaml': OWN_LESSON.replace('raft', 'dropped') });
  await expectCount(byId('lesson/dropped'), 1);
  await clickId('course/menu');
  await expectId('lessons/own:w').toHaveTextContent(/^Week$/);
});
