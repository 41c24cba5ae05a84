import { fetchLate } from '../../../../base/kit/fetchLate.ts';
import { queryParameters } from '../../../../base/link/address.ts';
import { director } from '../../../../base/stores/Director.ts';
import { findLesson, listCourseOf } from '../../../curriculum/catalogue.ts';
import { TaskPane, LessonBar } from '../../../lessons/LessonSlot.tsx';
import { openLink } from '../../../lessons/openLink.ts';
import { lessonPrepared } from '../../../lessons/player.ts';
import { prepareProject } from '../../../lessons/project/lateProject.ts';
import { setUpAhead } from '../../../lessons/setUpAhead.ts';
import { LateLessonLayout } from '../../lesson/lateLessonLayout.ts';
import { usePage } from '../pageStore.ts';
import type { Item, Preparation } from '../Item.ts';

const loadShell = () =>
  Promise.all([
    import('../../../../panels/terminal/pageShell.ts'),
    import('../../../../../clients/terminal/runLine.ts'),
  ]);

/** Prepares a lesson, a hosted course or an exam. */
export async function prepare({ url, isFirst, signal }: Preparation): Promise<Item> {
  const query = queryParameters(url.search);
  const name = query.get('lesson') ?? '';
  const parts = fetchLate(() =>
    Promise.all([
      LateLessonLayout.prepare(),
      TaskPane.prepare(),
      LessonBar.prepare(),
      listCourseOf(name).then(() => prepareProject(findLesson(name))),
    ]),
  );
  // The first lesson is set up while they download, and the first use of each reports its failure.
  if (isFirst) parts.catch(() => undefined);
  else await Promise.all([parts, loadShell()]);
  return {
    runAhead() {
      const entry = findLesson(name);
      if (entry && usePage.getState().settings) setUpAhead(entry, signal);
    },
    enter: (way) => openLink(query, url.hash, way),
    async ready() {
      await lessonPrepared();
      if (isFirst && query.get('paused') === '1') director.pause();
    },
    loadShell,
  };
}
