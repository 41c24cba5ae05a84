import { quorumOf } from '../../../base/graph/componentMark.ts';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { evenFor } from './evenFor.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { pageOrder } from '../SceneEntry.ts';

const code = withTexts(['even'], () => import('./evenScene.tsx'));

/** Loads the scene that compares an even number of members with the odd number below it. */
export async function loadEven(
  members = quorumOf(readCluster().components).members,
  order = pageOrder,
): Promise<Scene> {
  const [{ evenScene }, runs] = await Promise.all([
    code(),
    order({ ask: 'losses', even: evenFor(members) }),
  ]);
  return evenScene(runs);
}

export const even: SceneEntry = {
  code,
  find: async (_, order) => loadEven((await order({ ask: 'controlPlane' })).members.length, order),
};

declare global {
  interface TextFiles {
    even: typeof import('./even.en.json');
  }
}
