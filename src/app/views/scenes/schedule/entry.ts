import type { SchedulingAnswer, SchedulingQuestion } from '../../../../protocol/scheduling.ts';
import { BATCH_US } from '../../../../protocol/scheduling.ts';
import { can } from '../../../base/stores/permissions.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { binaryOf } from '../../../base/story/actors.ts';
import type { Hop, Story } from '../../../base/story/Hop.ts';
import { fullName, objectRef } from '../../../base/story/objectKey.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { SceneEntry, SceneSource } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { StoryPart } from './Show.ts';

/** The scene can also play on the map, and offers fixes there. */
const loadCode = () => import('./scheduleScene.tsx');

/** The hops from a decision to the kubelet, which the Pod's flight shows. */
const FLIGHT = new Set(['work.Decided', 'request.binding', 'watch.kubelet']);

/** Further workloads of a story get their nodes without a scene. */
const SCENES_MAX = 5;

/** Returns whether a hop reports that a Pod fits on no node. */
function isRefusal({ code, params }: Hop): boolean {
  return code === 'event' && params['reason'] === 'FailedScheduling';
}

/** Returns the key of the user's Pod that a hop places or refuses, or ''. */
function podOf(hop: Hop): string {
  if (hop.code !== 'work.Decided' && !isRefusal(hop)) return '';
  // An event's name is that of its object with a suffix.
  const event = String(hop.params['event']).replace(/\.\w+$/, '');
  const pod = objectRef(isRefusal(hop) ? event : `pods/${hop.object}`);
  return isSystem(pod.namespace) ? '' : fullName(pod);
}

function isFlight({ code, params }: Hop): boolean {
  return FLIGHT.has(code) || (code === 'storeAgain' && params['kind'] === 'Pod');
}

function repeats(refusal: Hop, later: Hop): boolean {
  if (isRefusal(later)) return later.params['message'] === refusal.params['message'];
  return later.code === 'request.status' && binaryOf(later.from) === 'kube-scheduler';
}

function sourceOf(
  question: SchedulingQuestion,
  part: StoryPart = { brief: false },
): SceneSource<SchedulingAnswer> {
  // With a time, the count includes the replicas that are about to be refused.
  const renew = () => loadScheduling({ key: question.key, hopAt: readTime().now });
  return sceneSource(
    async () => (await loadCode()).scheduleScene.bind(undefined, question, part, renew),
    async (order) => {
      const answer = await order({ ask: 'scheduling', ...question });
      return answer?.first.nodes.length ? answer : undefined;
    },
  );
}

/** Loads the scene of a decision. */
export const loadScheduling = (question: SchedulingQuestion) => sourceOf(question).load();

/** Opens the scheduling scene for a decision. Pods after a story's first are shown briefly. */
const cue = (hop: Hop, story: Story) => {
  const key = podOf(hop);
  if (key === '' || !can('seeCauses')) return undefined;
  const { at, root } = hop;
  const placed = !isRefusal(hop);
  const { skipped } = usePlayback.getState();
  const decisions = story.hops.filter(
    (h) => h.code === 'work.Decided' && podOf(h) !== '' && (h.n >= hop.n || !skipped.has(h.n)),
  );
  if (decisions.findIndex((h) => h.n === hop.n) >= SCENES_MAX) return undefined;
  const [first] = decisions;
  const isAside = story.hops[0]?.kind === 'work';
  return {
    ...sourceOf({ key, hopAt: at }, { brief: placed && first?.n !== hop.n, root, isAside }),
    covers: (later: Hop) =>
      later.root === root &&
      later.at - at < BATCH_US &&
      (placed ? !later.failed && isFlight(later) : repeats(hop, later)),
  };
};

export const entry = {
  view: 'cluster',
  cue,
  find: ({ select, at }) =>
    select
      ? sourceOf({ key: parseKey(select).fullName, ...(at !== undefined && { hopAt: at }) })
      : undefined,
} satisfies SceneEntry;
