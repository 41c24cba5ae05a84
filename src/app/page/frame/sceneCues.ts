import type { CueOf } from '../../base/stores/Scene.ts';
import { useView } from '../../base/stores/viewStore.ts';
import type { SceneEntry } from '../../views/scenes/SceneEntry.ts';
import { offerCue } from '../offers/followApplies.ts';

/** The scenes that a hop can lead to. */
export const SCENE_ENTRIES = Object.values(
  import.meta.glob<SceneEntry>('../../views/scenes/*/entry.ts', { import: 'entry', eager: true }),
);

const OFFERS = { view: 'cluster', cue: offerCue } as const;

/** Returns the cue of a hop in the view that is shown. The offers go before the scenes. */
export const cueOf: CueOf = (hop, story) =>
  [OFFERS, ...SCENE_ENTRIES]
    .filter(({ view }) => view === undefined || view === useView.getState().view)
    .map(({ cue }) => cue?.(hop, story))
    .find(Boolean);
