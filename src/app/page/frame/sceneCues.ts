import { offerCue } from '../offers/followApplies.ts';
import { electionCue } from '../../views/scenes/election/electionCue.ts';
import { leaseCue } from '../../views/scenes/lease/leaseCue.ts';
import { scheduleCue } from '../../views/scenes/schedule/scheduleCue.ts';
import type { CueOf } from '../../base/stores/Scene.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Leaves out a scene that is drawn on the Cluster map while another view is shown. */
function onMap(rule: CueOf): CueOf {
  return (hop, story) => (useView.getState().view === 'cluster' ? rule(hop, story) : undefined);
}

/** The rules for which hops open a scene. The first that has a cue wins. */
const RULES: readonly CueOf[] = [onMap(offerCue), onMap(scheduleCue), electionCue, leaseCue];

/** Returns the cue of a hop. */
export const cueOf: CueOf = (hop, story) => RULES.map((rule) => rule(hop, story)).find(Boolean);
