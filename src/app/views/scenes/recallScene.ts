import type { SceneName } from '../../../protocol/sceneNames.ts';
import { reportLinkProblems } from '../../base/link/linkStore.ts';
import { session } from '../../base/session/session.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { Stories } from '../../base/story/Stories.ts';
import { findScene } from './findScene.ts';

/** The event is looked for among this many of the newest rows of the trace. */
const ROWS_MAX = 20_000;

/** Finds a scene in the cluster's history, or tells the user that its event is not there. */
export async function recallScene(
  name: SceneName,
  origin: Scene['origin'],
): Promise<Scene | undefined> {
  const stories = new Stories();
  stories.push(await session.order({ ask: 'trace', limit: ROWS_MAX }));
  const story = stories.newest;
  const earlier = stories.all.filter(({ root }) => root !== story?.root);
  const scene = await findScene(name, { ...origin, story, earlier });
  if (!scene) reportLinkProblems([{ name: 'scene', value: name, reason: 'scene' }]);
  return scene;
}
