import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import type { Happened, SceneEntry, SceneSource } from './SceneEntry.ts';
import { loadDefinition } from './SceneEntry.ts';

/** Returns where a scene's facts are looked for: what its entry names, and then the hop that suits best. */
export function sourcesOf<Facts>(
  { find, cue, explain }: SceneEntry<Facts>,
  happened: Happened,
): readonly SceneSource<Facts>[] {
  const { story: newest, earlier = [], at, select, isOneAction } = happened;
  const named = find?.(happened);
  const stories = !newest || (named && select) ? [] : [newest, ...earlier.toReversed()];
  const [best] = stories
    .flatMap((story) => {
      const { hops } = story;
      return (cue ? hops : [...hops.filter((hop) => hop.failed), ...hops]).flatMap((hop) => {
        const source = cue ? cue(hop, story) : explain?.(hop, hops, () => true);
        const rank = isOneAction && hop.failed ? 0 : 1;
        return source ? { source, rank, distance: Math.abs(hop.at - (at ?? hop.at)) } : [];
      });
    })
    .sort((a, b) => a.distance - b.distance || a.rank - b.rank);
  return [named ?? [], best?.source ?? []].flat();
}

/** Loads a scene of the newest action that has one, of a failed hop if it explains one. */
export async function findScene(name: SceneName, happened: Happened): Promise<Scene | undefined> {
  for (const source of sourcesOf(await loadDefinition(name), happened)) {
    const scene = await source.load();
    if (scene) return scene;
  }
  return undefined;
}
