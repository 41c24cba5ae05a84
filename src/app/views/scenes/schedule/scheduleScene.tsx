import type { SchedulingQuestion } from '../../../../protocol/scheduling.ts';
import { GROUPED_NODES_MIN } from '../../../../protocol/scheduling.ts';
import type { ClusterView } from '../../../base/stores/clusterStore.ts';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { useLessonOpen } from '../../../base/stores/lessonStore.ts';
import type { Scene, SceneCue } from '../../../base/stores/Scene.ts';
import { select } from '../../../base/stores/viewStore.ts';
import { openWhy } from '../../../base/stores/whyStore.ts';
import { beatsOf } from './beatsOf.ts';
import { OnMap } from './OnMap.tsx';
import { SchedulePicture } from './SchedulePicture.tsx';
import type { StoryPart } from './Show.ts';
import { showOf } from './Show.ts';
import type { Answers } from '../../../../protocol/questions.ts';

/** Returns the scene of a decision. */
export function scheduleScene(
  question: SchedulingQuestion,
  part: StoryPart,
  renew: SceneCue['load'],
  answer: NonNullable<Answers['scheduling']>,
): Scene {
  // In a lesson or an exam a fix would solve the learner's task, and a lecture would lose its place.
  const withFixes = !useLessonOpen.getState() && useLectureMode.getState() !== 'script';
  const show = showOf(answer, { ...part, withFixes });
  const { key } = question;
  const { uid } = answer.first;
  const openTable = (): void => {
    select(uid);
    openWhy({ key }, key);
  };
  // The page has only some rows of a large cluster.
  const waits = ({ pods, large }: ClusterView): boolean => {
    const row = pods.get(uid);
    return row ? row.node === '' : large;
  };
  return {
    kind: 'schedule',
    origin: { at: question.hopAt, select: `Pod/${key}` },
    beats: beatsOf(show),
    Large: ({ beat }) => <SchedulePicture facts={show} beat={beat} />,
    ...(show.first.nodes.length < GROUPED_NODES_MIN && {
      OnMap: ({ beat, l }) => <OnMap show={show} step={show.steps[beat]!} l={l} />,
    }),
    ...(!show.first.winner && { staysWhile: waits, renew }),
    link: { text: 'schedule:table', act: openTable },
  };
}
