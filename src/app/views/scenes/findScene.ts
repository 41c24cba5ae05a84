import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { SCENES } from './registry.ts';
import type { Happened } from './SceneEntry.ts';

/** Loads a scene of what an action has led to, of a failed hop if it explains one. */
export async function findScene(name: SceneName, happened: Happened): Promise<Scene | undefined> {
  const { find, cue, explain } = SCENES[name];
  const { story } = happened;
  if (find || !story) return find?.(happened);
  const { hops } = story;
  const sources = cue
    ? hops.map((hop) => cue(hop, story))
    : [...hops.filter((hop) => hop.failed), ...hops].map((hop) => explain?.(hop, hops, () => true));
  return sources.find(Boolean)?.load();
}
