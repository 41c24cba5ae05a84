import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import type { Rehearsals } from './Rehearsals.ts';
import { RUNS_MAX } from './Rehearsals.ts';

/**
 * Rehearses the steps from one on, and then those before it, until the signal aborts. It stops at a
 * failure, which is reported when a slide needs that step.
 */
export async function prepareAhead(
  rehearsals: Rehearsals,
  outline: readonly OutlineEntry[],
  from: number,
  signal: AbortSignal,
): Promise<void> {
  const chapters = new Set<number>();
  try {
    for (const entry of [...outline.slice(from), ...outline.slice(0, from).reverse()]) {
      if (!('do' in entry.step)) continue;
      // The other runs are left for the slides that were shown last.
      if (chapters.add(entry.chapter).size > RUNS_MAX * 0.75) return;
      while (!signal.aborted && !rehearsals.stepOf(entry)) await rehearsals.approach(entry, false);
    }
  } catch {
    return;
  }
}
