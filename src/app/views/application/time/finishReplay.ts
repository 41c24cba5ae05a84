import type { TimeFacts } from './StillTime.tsx';
import type { TimeFields } from './traits.ts';

/** Loads what replays a recording in the page's cluster, unless the facts have it already. */
export async function finishReplay({ key, view }: TimeFacts, { since = 0 }: TimeFields) {
  if (view || key === '') return undefined;
  const { followRecording } = await import('./followRecording.ts');
  return (show: (facts: TimeFacts) => void) =>
    followRecording({ key, since, ends: true }, (next) => show({ key, view: next }));
}
