import { readCluster } from '../../base/stores/clusterStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import type { CueOf } from '../../base/stores/Scene.ts';
import { useView } from '../../base/stores/viewStore.ts';

const load = () => Promise.all([import('./guiding.ts'), import('./openApplication.ts')]);

let cueOf: CueOf | undefined;

/** The cue of the hop at which a file that was applied by hand has something to offer. */
export const offerCue: CueOf = (hop, story) => cueOf?.(hop, story);

/** Loads the offers with the first Apply by hand, and passes each such Apply to them. Called once. */
export function followApplies(): void {
  // The view Application opens by itself only if the user has not seen it.
  let seen = useView.getState().view === 'application';
  useView.subscribe(({ view }) => (seen ||= view === 'application'));
  useApplying.subscribe(({ last }, was) => {
    if (!last || last === was.last) return;
    const before = { cluster: readCluster(), root: usePlayback.getState().story?.root };
    fetchLate(load).then(
      ([code, { openApplicationAfter, openPasted }]) => {
        cueOf = code.guideCue;
        code.guideFor(last);
        if (!openPasted(last, before)) void openApplicationAfter(last, () => !seen);
      },
      () => undefined,
    );
  });
}
