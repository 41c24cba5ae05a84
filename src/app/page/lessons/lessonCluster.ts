import type { LessonPort } from '../../../course/lessons/Attempt.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { ProjectFiles } from '../../../course/lessons/project.ts';
import { startConfig } from '../../../course/lessons/startConfig.ts';
import { pageDownloads } from '../../base/download/pageDownloads.ts';
import { clusters } from '../../base/session/clusters.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import { session } from '../../base/session/session.ts';
import { sessionTransport } from '../../base/session/transport.ts';
import { useContextOf, setOpenProfile } from '../../base/stores/contextStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { scripted, workIn } from '../../base/stores/workStore.ts';
import { EDITOR_FILES } from '../../panels/terminal/editorFiles.ts';
import { beginHues } from './beginHues.ts';
import { recallHome, rememberHome, usePlayer } from './playerStore.ts';
import { leaveProfile, startInProfile, clearForProfile } from './spareProfile.ts';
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

/** Returns whether the lessons' profile is the open one. */
export function inLessonCluster(): boolean {
  return useContextOf.getState().profile === LESSON_PROFILE;
}

/** Starts a new, paused cluster in the lessons' profile. The visitor's cluster waits in its own. */
export async function startLessonCluster(
  lesson: Lesson,
  files?: ProjectFiles,
  setUp?: SetUp,
): Promise<void> {
  clearForProfile(LESSON_PROFILE, rememberHome, () => beginHues(lesson, files));
  if (!setUp) return startInProfile(LESSON_PROFILE, startConfig(lesson.start));
  const { hidden, end } = setUp;
  await session.order({ ask: 'showHidden', hidden, profile: LESSON_PROFILE, end, at: end.at });
  setOpenProfile(LESSON_PROFILE);
  endHidden(hidden);
}

/** Leaves a cluster whose lesson is gone, as after a reload in the middle of a move. It is kept if it holds work. */
export async function openHomeCluster(): Promise<void> {
  if (!inLessonCluster()) return;
  const home = recallHome();
  if (!(await clusters.list()).some(({ name }) => name === home.profile)) return;
  await leaveProfile(LESSON_PROFILE, home, workIn(LESSON_PROFILE) !== undefined);
}

/** Returns to the visitor's cluster as it was left, and deletes the lesson's. */
export function leaveLessonCluster(): Promise<void> {
  return leaveProfile(LESSON_PROFILE, usePlayer.getState().home);
}
