import type { CueOf } from '../../base/stores/Scene.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Hop, Story } from '../../base/story/Hop.ts';
import { useView } from '../../base/stores/viewStore.ts';
import type { SceneEntry } from '../../views/scenes/SceneEntry.ts';
import { offerCue } from '../offers/followApplies.ts';

/** The scenes that a hop can lead to. */
export const SCENE_ENTRIES = Object.values(
  import.meta.glob<SceneEntry>('../../views/scenes/*/entry.ts', { import: 'entry', eager: true }),
);

const OFFERS = { view: 'cluster', cue: offerCue } as const;

/** Returns the scene of a hop that begins a second story: one after another scene, or after a lost Lease. */
export function secondScene(hop: Hop, story: Story) {
  const isFirstStory = (earlier: Hop): boolean =>
    earlier.code === 'work.LostLease' || SCENE_ENTRIES.some(({ cue }) => cue?.(earlier, story));
  for (const { cue, offer } of SCENE_ENTRIES) {
    const source = offer && cue?.(hop, story);
    if (source && story.hops.slice(0, hop.n - 1).some(isFirstStory)) return { source, offer };
  }
  return undefined;
}

/** Returns the cue of a hop in the view that is shown. The offers go before the scenes. */
export const cueOf: CueOf = (hop, story) => {
  // A lesson's text may refer to the second scene, and Step asks for it.
  const isOffered = usePlayback.getState().playing && !isOpen('lesson');
  if (isOffered && secondScene(hop, story)) return undefined;
  return [OFFERS, ...SCENE_ENTRIES]
    .filter(({ view }) => view === undefined || view === useView.getState().view)
    .map(({ cue }) => cue?.(hop, story))
    .find(Boolean);
};
