import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import type { Moment } from './lectureCluster.ts';
import { prepareAhead } from './prepareAhead.ts';
import type { Rehearsals } from './Rehearsals.ts';
import type { Walk } from './Walk.ts';
import { readsPageCluster } from './slideFacts.ts';

/** How many pictures after the current one are kept ready. */
const SLIDES_AHEAD = 3;

/**
 * Reads the upcoming pictures, until the signal aborts. That takes the page's cluster
 * away for a moment. A failure is left to the slide that has it.
 */
export async function readAhead(
  { walk, rehearsals }: { readonly walk: Walk<Moment>; readonly rehearsals: Rehearsals },
  outline: readonly OutlineEntry[],
  signal: AbortSignal,
): Promise<void> {
  const from = walk.place;
  if (readsPageCluster(outline[from.step]!.step)) return;
  let left = SLIDES_AHEAD;
  for (const [step, entry] of outline.entries()) {
    if (step < from.step || !('do' in entry.step)) continue;
    await prepareAhead(rehearsals, [entry], 0, signal);
    const slides = walk.slidesOf(step);
    if (!slides) return;
    for (let slide = step === from.step ? from.slide + 1 : 0; slide < slides.length; slide++) {
      if (signal.aborted) return;
      if (!walk.hasView({ step, slide }))
        await walk.detour({ step, slide, visit: async () => undefined }).catch(() => undefined);
      if (--left === 0) return;
    }
  }
}
