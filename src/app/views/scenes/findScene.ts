import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { SCENES } from './registry.ts';
import type { Happened } from './SceneEntry.ts';
import { pageOrder } from './SceneEntry.ts';

/** Loads a scene of the newest action that has one, of a failed hop if it explains one. */
export async function findScene(
  name: SceneName,
  happened: Happened,
  order = pageOrder,
): Promise<Scene | undefined> {
  const { find, cue, explain } = SCENES[name];
  const { story: newest, earlier = [], at, select } = happened;
  const found = await find?.(happened, order);
  if (found || !newest || (find && select)) return found;
  const sources = [newest, ...earlier.toReversed()].flatMap((story) => {
    const { hops } = story;
    return (cue ? hops : [...hops.filter((hop) => hop.failed), ...hops]).flatMap((hop) => {
      const source = cue ? cue(hop, story) : explain?.(hop, hops, () => true);
      return source ? { source, distance: Math.abs(hop.at - (at ?? hop.at)) } : [];
    });
  });
  return sources.sort((a, b) => a.distance - b.distance)[0]?.source.load(order);
}
