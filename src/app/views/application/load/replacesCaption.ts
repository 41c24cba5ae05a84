import type { Beat } from '../../../base/stores/Scene.ts';

/** A caption stays this long, and at least this long before one of another kind, ms. */
const CAPTION_MS = 10_000;
const CAPTION_MIN_MS = 3_000;
/** A share that has moved by this many points is no longer true, and is replaced at once. */
const PERCENT_STEP = 10;

const percentIn = ({ params }: Beat): number => Number(params['percent'] ?? 0);

/** Returns whether the load's next caption takes the place of one that has been shown for some time. */
export function replacesCaption(next: Beat, shown: Beat, ageMs: number): boolean {
  if (JSON.stringify(next) === JSON.stringify(shown)) return false;
  if (next.caption !== shown.caption || next.params['count'] !== shown.params['count'])
    return ageMs >= CAPTION_MIN_MS;
  return ageMs >= CAPTION_MS || Math.abs(percentIn(next) - percentIn(shown)) >= PERCENT_STEP;
}
