import type { LessonPort } from '../../lessons/Attempt.ts';
import type { Lesson } from '../../lessons/Lesson.ts';
import { scenarioConfig } from '../../scenarios/scenarios.ts';
import { choosePace } from '../session/choosePace.ts';
import { clusters } from '../session/clusters.ts';
import { session } from '../session/session.ts';
import { sessionTransport } from '../session/transport.ts';
import { chooseNamespace, useContextOf } from '../stores/contextStore.ts';
import { director } from '../stores/Director.ts';
import { useEditor } from '../stores/editorStore.ts';
import { LESSON_PROFILE } from '../stores/lessonStore.ts';
import { usePlayback } from '../stores/playback.ts';
import { templateText } from '../stores/templateText.ts';
import { useView } from '../stores/viewStore.ts';
import { closeWhy } from '../stores/whyStore.ts';
import { useTerminals } from '../terminal/pageShell.ts';
import { usePlayer } from './playerStore.ts';

/** The page's connection to the cluster of a lesson. */
export const PORT: LessonPort = {
  order: (order) => session.order(order),
  transport: sessionTransport({ run: false }),
  hurried: {
    ...sessionTransport({ run: true, hurry: true }),
    sleep: async (us) => void (await session.order({ ask: 'advance', us })),
  },
  template: templateText,
};

/** Returns whether the lessons' profile is the open one. */
export function inLessonCluster(): boolean {
  return useContextOf.getState().profile === LESSON_PROFILE;
}

/** Drops what belongs to the cluster that is left. A running command must not reach the next one. */
function clearView(): void {
  for (const terminal of useTerminals.getState().all) {
    terminal.stop();
    if (inLessonCluster()) terminal.clear();
  }
  useView.setState({ selected: '', namespace: '' });
  useEditor.setState({ verdicts: {} });
  closeWhy();
}

/** Starts a new, paused cluster in the lessons' profile. The visitor's cluster waits in its own. */
export async function startLessonCluster({ start }: Lesson): Promise<void> {
  const config = scenarioConfig(start.cluster, start.seed);
  const { playing } = usePlayback.getState();
  director.pause();
  clearView();
  chooseNamespace('default', LESSON_PROFILE);
  if (inLessonCluster()) return void (await session.order({ ask: 'start', config, paused: true }));
  const { profile } = useContextOf.getState();
  usePlayer.setState({
    home: { profile, playing, pace: useView.getState().pace, file: useEditor.getState().active },
  });
  if ((await clusters.list()).some((p) => p.name === LESSON_PROFILE))
    await clusters.remove(LESSON_PROFILE);
  await session.order({ ask: 'startProfile', name: LESSON_PROFILE, config });
  useContextOf.setState({ profile: LESSON_PROFILE });
}

/** Returns to the visitor's cluster as it was left, and deletes the lesson's. */
export async function leaveLessonCluster(): Promise<void> {
  if (!inLessonCluster()) return;
  const { profile, pace, playing, file } = usePlayer.getState().home;
  choosePace(pace);
  director.pause();
  clearView();
  if ((await clusters.list()).some((p) => p.name === profile)) await clusters.open(profile);
  else await clusters.start(profile, { controlPlanes: 3, workers: 3 });
  await clusters.remove(LESSON_PROFILE);
  useEditor.setState((s) => (s.files.some((f) => f.id === file) ? { active: file } : s));
  if (playing) director.play();
}
