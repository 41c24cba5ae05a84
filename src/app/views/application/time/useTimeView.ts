import { createContext, use, useEffect, useState } from 'react';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import { mergeTimeAnswer } from '../../../../protocol/timeAnswer.ts';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';

/** The rest between two answers while the clock runs, ms. */
const REST_MS = 200;
/** Less progress than this is not worth a render. */
const PROGRESS_STEP = 0.02;

/** A finished recording, which is shown in place of the page's. */
export const KeptTimeView = createContext<TimeView | undefined>(undefined);

/** Follows the recording of a subject, and lets the worker drop it afterward. `since` is in µs, or 0. */
export function useTimeView(key: string, since: number): TimeView | undefined {
  const [shown, show] = useState<TimeView>();
  const kept = use(KeptTimeView);
  const isOnSlide = useIsPinned();
  useEffect(() => {
    if (key === '' || kept) return undefined;
    let view: TimeView | undefined;
    let drawn: TimeView | undefined;
    const asking = repeatAsking(
      () =>
        session.order({
          ask: 'overTime',
          key,
          ...(isOnSlide && { hidesCauses: false }),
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
        else if (isOnSlide) asking.stop();
      },
      { restMs: REST_MS, followsClock: true },
    );
    return () => {
      asking.stop();
      show(undefined);
      session.order({ ask: 'endOverTime', key }).catch(reportFailure);
    };
  }, [key, since, kept, isOnSlide]);
  return kept ?? shown;
}
