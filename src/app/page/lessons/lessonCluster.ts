import type { LessonPort } from '../../../course/lessons/Attempt.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { ProjectFiles } from '../../../course/lessons/project.ts';
import { startConfig } from '../../../course/lessons/startConfig.ts';
import { pageDownloads } from '../../base/download/pageDownloads.ts';
import { clusters } from '../../base/session/clusters.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import { session } from '../../base/session/session.ts';
import { sessionTransport } from '../../base/session/transport.ts';
import { setOpenProfile } from '../../base/stores/contextStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { scripted } from '../../base/stores/workStore.ts';
import { EDITOR_FILES } from '../../panels/terminal/editorFiles.ts';
import { beginHues } from './beginHues.ts';
import { LESSON_LOAN } from './lessonLoan.ts';
import type { SetUp } from './setUpAhead.ts';
import { endHidden } from './hiddenCluster.ts';

const transport = sessionTransport({ run: false, isScripted: true });

/** The page's connection to the cluster of a lesson. Nothing that goes through it is the user's work. */
export const PORT: LessonPort = {
  order: (order) => scripted(() => orderWithCauses(order)),
  transport,
  passive: transport,
  hurried: {
    ...sessionTransport({ run: true, hurry: true, isScripted: true }),
    sleep: async (us) => void (await session.order({ ask: 'advance', us })),
  },
  template: templateText,
  files: { ...EDITOR_FILES, write: (name, text) => scripted(() => EDITOR_FILES.write(name, text)) },
  downloads: pageDownloads(),
};

/** Starts a new, paused cluster in the lessons' profile. The visitor's cluster waits in its own. */
export async function startLessonCluster(
  lesson: Lesson,
  files?: ProjectFiles,
  setUp?: SetUp,
): Promise<void> {
  const [name, config] = [LESSON_PROFILE, startConfig(lesson.start)];
  LESSON_LOAN.borrowCluster(() => beginHues(lesson, files));
  if (setUp) {
    const { hidden, end } = setUp;
    await session.order({ ask: 'showHidden', hidden, profile: name, end, at: end.at });
    endHidden(hidden);
  } else if (LESSON_LOAN.isOpen) await session.order({ ask: 'start', config, paused: true });
  else {
    if ((await clusters.list()).some((p) => p.name === name)) await clusters.remove(name);
    await session.order({ ask: 'startProfile', name, config });
  }
  setOpenProfile(name);
}
