import type { CueOf } from '../../base/stores/Scene.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { SCENES } from '../../views/scenes/registry.ts';
import { offerCue } from '../offers/followApplies.ts';

const OFFERS = { view: 'cluster', cue: offerCue } as const;

/** Returns the cue of a hop in the view that is shown. The offers go before the scenes. */
export const cueOf: CueOf = (hop, story) =>
  [OFFERS, ...Object.values(SCENES)]
    .filter(({ view }) => view === undefined || view === useView.getState().view)
    .map(({ cue }) => cue?.(hop, story))
    .find(Boolean);
