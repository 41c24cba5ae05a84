import type { EditorFile } from '../../base/stores/editorStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { CueOf } from '../../base/stores/Scene.ts';
import { useStripOpen } from '../recorder/stripOpen.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { ActiveGuide } from './ActiveGuide.ts';
import { loopGuide } from './loopGuide.tsx';
import { nginxGuide } from './nginxGuide.tsx';

let current: ActiveGuide | undefined;

/** Handles an Apply by hand: ends the guide of the one before, and starts the file's own. */
export function guideFor(file: EditorFile): void {
  if (current?.guide.wrote?.(file)) return;
  current?.end();
  // The captions of a guide would end up on recorded slides.
  const isTeaching = useView.getState().presenting || useStripOpen.getState();
  const wanted = can('suggestActions') && !isTeaching;
  const guide = wanted ? (nginxGuide(file) ?? loopGuide(file)) : undefined;
  current = guide && new ActiveGuide(guide);
}

/** Opens the guide's scene at its hop. While the story plays, the scene replaces all later hops. */
export const guideCue: CueOf = (hop) => {
  const own = current;
  if (!own || own.hasEnded || !own.guide.opensAt(hop)) return undefined;
  return { load: own.load, covers: () => !own.hasEnded && usePlayback.getState().playing };
};
