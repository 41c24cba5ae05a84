import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import { mergeTimeAnswer } from '../../../../protocol/timeAnswer.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';

/** The rest between two answers while the clock runs, ms. */
const REST_MS = 200;
/** Less progress than this is not worth a render. */
const PROGRESS_STEP = 0.02;

/**
 * Follows the recording of a subject, until the returned function lets the worker drop it.
 * A picture that `ends` stays as it is once it is complete, and shows its causes.
 */
export function followRecording(
  { key, since, ends = false }: { key: string; since: number; ends?: boolean },
  show: (view: TimeView) => void,
): () => void {
  let view: TimeView | undefined;
  let drawn: TimeView | undefined;
  const asking = repeatAsking(
    () =>
      session.order({
        ask: 'overTime',
        key,
        ...(ends && { hidesCauses: false }),
        ...(view && { known: view.version }),
        ...(since > 0 && { since }),
      }),
    (answer) => {
      view = mergeTimeAnswer(view, answer);
      const isDue =
        !drawn ||
        view.version !== drawn.version ||
        Math.abs(view.progress - drawn.progress) >= PROGRESS_STEP;
      if (isDue || view.progress === 1) show((drawn = view));
      if (view.progress < 1) asking.refresh();
      // A finished picture stays while the page's cluster moves to the next slide.
      else if (ends) asking.stop();
    },
    { restMs: REST_MS, followsClock: true },
  );
  return () => {
    asking.stop();
    session.order({ ask: 'endOverTime', key }).catch(reportFailure);
  };
}
