import type { SchedulingQuestion } from '../../../../protocol/scheduling.ts';
import { BATCH_US } from '../../../../protocol/scheduling.ts';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import type { CueOf, Scene } from '../../../base/stores/Scene.ts';
import { binaryOf } from '../../../base/story/actors.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { isRefusal, podOf } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { pageOrder } from '../SceneEntry.ts';
import { parseKey } from '../../../../protocol/keys.ts';

const code = () => import('./loadScene.tsx');

/** The hops from a decision to the kubelet, which the Pod's flight shows. */
const FLIGHT = new Set(['work.Decided', 'request.binding', 'watch.kubelet']);

/** Further workloads of a story get their nodes without a scene. */
const SCENES_MAX = 5;

function isFlight({ code, params }: Hop): boolean {
  return FLIGHT.has(code) || (code === 'storeAgain' && params['kind'] === 'Pod');
}

function repeats(refusal: Hop, later: Hop): boolean {
  if (isRefusal(later)) return later.params['message'] === refusal.params['message'];
  return later.code === 'request.status' && binaryOf(later.from) === 'kube-scheduler';
}

/** Loads the scene of a decision; with `brief`, only its Pods' flight. */
export async function loadScheduling(
  question: SchedulingQuestion,
  brief = false,
  order = pageOrder,
): Promise<Scene | undefined> {
  return (await code()).loadScene(question, brief, order);
}

/** Opens the scheduling scene for a decision. Only the first Pod that a story places gets every beat. */
const cue: CueOf = (hop, story) => {
  const key = podOf(hop);
  if (key === '' || useCausesHidden.getState()) return undefined;
  const { at, root } = hop;
  const placed = !isRefusal(hop);
  const decisions = story.hops.filter((h) => h.code === 'work.Decided' && podOf(h) !== '');
  if (decisions.findIndex((h) => h.n === hop.n) >= SCENES_MAX) return undefined;
  const [first] = decisions;
  return {
    load: (order) => loadScheduling({ key, hopAt: at }, placed && first?.n !== hop.n, order),
    covers: (later) =>
      later.root === root &&
      later.at - at < BATCH_US &&
      (placed ? !later.failed && isFlight(later) : repeats(hop, later)),
  };
};

export const schedule: SceneEntry = {
  code,
  view: 'cluster',
  cue,
  find: async ({ select, at }, order) =>
    select
      ? loadScheduling(
          { key: parseKey(select).fullName, ...(at !== undefined && { hopAt: at }) },
          false,
          order,
        )
      : undefined,
};

declare global {
  interface TextFiles {
    schedule: typeof import('./schedule.en.json');
  }
}
