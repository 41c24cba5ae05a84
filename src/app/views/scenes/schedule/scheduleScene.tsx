import type { SchedulingQuestion } from '../../../../protocol/scheduling.ts';
import { BATCH_US, GROUPED_NODES_MIN } from '../../../../protocol/scheduling.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { can } from '../../../base/stores/permissions.ts';
import type { Scene, SceneCue } from '../../../base/stores/Scene.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { select } from '../../../base/stores/viewStore.ts';
import { openWhy } from '../../../base/stores/whyStore.ts';
import { beatsOf } from './beatsOf.ts';
import { OnMap } from './OnMap.tsx';
import { SchedulePicture } from './SchedulePicture.tsx';
import type { StoryPart } from './Show.ts';
import { drawnKeys, showOf } from './Show.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { LiveScene } from './LiveScene.tsx';

/** Returns the scene of a decision. */
export function scheduleScene(
  question: SchedulingQuestion,
  part: StoryPart,
  renew: SceneCue['load'],
  answer: NonNullable<Answers['scheduling']>,
): Scene {
  const show = showOf(answer, { ...part, withFixes: can('suggestFixes') });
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
  // Without the scene, Pods that it has placed would go back to the queue.
  const isAheadOf = ({ pods, large }: ClusterView): boolean => {
    if (large || readTime().now > (question.hopAt ?? 0) + BATCH_US) return false;
    const drawn = drawnKeys(show);
    const placed = [...pods.values()].filter(
      (p) => p.node && drawn.has(`${p.namespace}/${p.name}`),
    );
    return placed.length < drawn.size;
  };
  return {
    kind: 'schedule',
    origin: { at: question.hopAt, select: `Pod/${key}` },
    beats: beatsOf(show),
    Large: ({ beat }) => (
      <LiveScene show={show} step={show.steps[beat]!}>
        <SchedulePicture facts={show} beat={beat} />
      </LiveScene>
    ),
    ...(show.first.nodes.length < GROUPED_NODES_MIN && {
      OnMap: ({ beat, l }) => <OnMap show={show} step={show.steps[beat]!} l={l} />,
    }),
    ...(show.first.winner ? { isAheadOf } : !part.isAside && { staysWhile: waits, renew }),
    link: { text: 'schedule:table', act: openTable },
  };
}
